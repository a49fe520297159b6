package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRulesTest {

  private static Address member(String node) {
    return new Address(node, "host", 7413, "actor");
  }

  @Test
  void onlyAFewBytesFromOutsideTheClusterGoUnconfirmed() {
    Address outside = new Address("c", "", 0, "client");
    assertThat(WriteRules.goesUnconfirmed(outside, GfsLimits.BLOCK, false)).isTrue();
    assertThat(WriteRules.goesUnconfirmed(outside, GfsLimits.BLOCK + 1, false)).isFalse();
    assertThat(WriteRules.goesUnconfirmed(member("n1"), 1, false)).isFalse();
  }

  @Test
  void aMembersFewBytesForAPackGoUnconfirmedToo() {
    assertThat(WriteRules.goesUnconfirmed(member("n1"), GfsLimits.BLOCK, true)).isTrue();
    assertThat(WriteRules.goesUnconfirmed(member("n1"), GfsLimits.BLOCK + 1, true)).isFalse();
  }

  @Test
  void unconfirmedDataReachThePrimaryFirst() {
    List<Address> all = List.of(member("n1"), member("n2"), member("n3"));
    assertThat(WriteRules.primaryFirst(new Lease(0, 1, 1, 0, member("n2"), all)))
        .containsExactly(member("n2"), member("n1"), member("n3"));
  }
}
