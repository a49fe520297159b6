package dev.troupe.zookeeper.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Id;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A long ACL grants what its entries would grant one by one. */
class IndexedAclTest {
  private static final List<Id> PROVED =
      List.of(
          new Id(Id.DIGEST, "a:1"),
          new Id(Id.DIGEST, "b:1"),
          new Id(Id.X509, "a:1"),
          new Id(Id.IP, "10.1.2.3"),
          new Id(Id.IP, "10.200.0.1"),
          new Id(Id.IP, "a01:203::1"));

  private static final List<Id> NAMED =
      Stream.concat(
              PROVED.stream(),
              Stream.of("10.0.0.0/8", "10.9.9.9/8", "10.1.0.0/16", "11.0.0.0/8", "a01::/16", "::/0")
                  .map(range -> new Id(Id.IP, range)))
          .toList();

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0/0, 255.1.2.3, true",
    "0.0.0.0/0, ::1, false",
    "::/0, 10.1.2.3, false",
    "10.1.2.3/31, 10.1.2.2, true",
    "10.1.2.3, 10.1.2.2, false",
    "2001:db8::/63, 2001:db8:0:1::9, true",
    "2001:db8::/64, 2001:db8:0:1::9, false",
    "2001:db8::/64, 2001:db8::8000:0:0:9, true",
    "2001:db8::/65, 2001:db8::8000:0:0:9, false",
    "2001:db8::/127, 2001:db8::1, true",
    "2001:db8::/128, 2001:db8::1, false"
  })
  void aRangeEndsAtItsLastBit(String range, String address, boolean covers) {
    List<Acl> acl = List.of(new Acl(Acl.READ, new Id(Id.IP, range)));
    List<Id> ids = List.of(new Id(Id.IP, address));
    assertThat(AclRules.allows(acl, Acl.READ, ids)).isEqualTo(covers);
    assertThat(AclRules.allows(new IndexedAcl(acl), Acl.READ, ids)).isEqualTo(covers);
  }

  @Test
  void theIndexAgreesWithTheList() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      List<Acl> acl = Stream.generate(() -> entry(random)).limit(1 + random.nextInt(12)).toList();
      List<Id> ids = PROVED.stream().filter(id -> random.nextInt(3) == 0).toList();
      IndexedAcl indexed = new IndexedAcl(acl);
      assertThat(indexed).isEqualTo(acl);
      for (int permission = Acl.READ; permission <= Acl.ADMIN; permission *= 2) {
        assertThat(AclRules.allows(indexed, permission, ids))
            .as("%d to %s by %s", permission, ids, acl)
            .isEqualTo(AclRules.allows(acl, permission, ids));
      }
    }
  }

  @Test
  void aSuperUserPassesIt() {
    List<Acl> acl = new IndexedAcl(Collections.nCopies(9, new Acl(Acl.ALL, PROVED.get(0))));
    assertThat(AclRules.allows(acl, Acl.WRITE, List.of(PROVED.get(1)))).isFalse();
    assertThat(AclRules.allows(acl, Acl.WRITE, List.of(PROVED.get(1), Id.SUPER))).isTrue();
  }

  private static Acl entry(Random random) {
    Id id = random.nextInt(20) == 0 ? Id.ANYONE : NAMED.get(random.nextInt(NAMED.size()));
    return new Acl(1 << random.nextInt(5), id);
  }
}
