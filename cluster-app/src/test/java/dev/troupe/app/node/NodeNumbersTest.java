package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.kryo.KryoTables;
import org.junit.jupiter.api.Test;

class NodeNumbersTest {
  @Test
  void theNumbersOfANodesOwnMessagesNeverChange() {
    assertThat(KryoTables.lines(KryoTables.of(ConfigFactory.defaultReference())))
        .filteredOn(line -> line.contains(" dev.troupe.app."))
        .map(line -> line.replace("dev.troupe.app.", ""))
        .containsExactly(
            "960 node.Incarnation",
            "961 node.Beacon",
            "962 node.JoinRequest",
            "963 node.JoinReply",
            "965 frangipani.HostKeyKeeper$Keys",
            "966 frangipani.HostKeyKeeper$Ask",
            "967 frangipani.HostKeyKeeper$Told",
            "970 node.StatusExchange$Ask",
            "971 node.StatusExchange$Told",
            "972 node.NonVoterList$Entry",
            "973 node.NonVoterList$Entries",
            "975 gfs.LostChunks",
            "74980 users.UserReplica$Copy",
            "74981 users.UserReplica$Exchange",
            "74982 users.UserReplica$Digest");
  }
}
