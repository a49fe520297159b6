package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Lease;
import dev.troupe.net.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRulesTest {

  private static Address member(String node) {
    return new Address(node, "host", 7413, "actor");
  }

  @Test
  void onlyAFewBytesGoUnconfirmed() {
    assertThat(WriteRules.goesUnconfirmed(GfsLimits.BLOCK)).isTrue();
    assertThat(WriteRules.goesUnconfirmed(GfsLimits.BLOCK + 1)).isFalse();
  }

  @Test
  void unconfirmedDataReachThePrimaryFirst() {
    List<Address> all = List.of(member("n1"), member("n2"), member("n3"));
    assertThat(WriteRules.primaryFirst(new Lease(0, 1, 1, 0, member("n2"), all)))
        .containsExactly(member("n2"), member("n1"), member("n3"));
  }
}
