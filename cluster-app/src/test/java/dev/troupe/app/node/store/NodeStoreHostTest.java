package dev.troupe.app.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.shards.StoreVersion;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("store")
class NodeStoreHostTest {
  @Test
  void aVersionHasTheFieldsThatEarlierReleasesReadAndWrite() {
    StoreVersion version = new StoreVersion(3, 2, Optional.of(false), true, true);
    ObjectNode told = ServiceStatus.ready().json();
    NodeStoreHost.tell(version, told);
    ObjectNode expected = ServiceStatus.ready().json().put("sharding", true).put("spreading", true);
    expected.put("supportedRevision", 3).put("revision", 2).put("founding", false);
    assertThat((Object) told).isEqualTo(expected);
    assertThat(NodeStoreHost.read(told)).contains(version);
  }

  @Test
  void aNodeWithoutRevisionsDiffersFromOneWhoseStoreHasNotStarted() {
    assertThat(NodeStoreHost.read(ServiceStatus.ready().json()))
        .contains(new StoreVersion(0, 0, Optional.empty(), false, false));
    assertThat(NodeStoreHost.read(MissingNode.getInstance())).isEmpty();
  }
}
