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
            "960 node.formation.Incarnation",
            "961 node.formation.Beacon",
            "962 node.formation.JoinRequest",
            "963 node.formation.JoinReply",
            "965 frangipani.HostKeyKeeper$Keys",
            "966 frangipani.HostKeyKeeper$Ask",
            "967 frangipani.HostKeyKeeper$Told",
            "968 frangipani.HostKeyKeeper$Restore",
            "969 frangipani.HostKeyKeeper$Restored",
            "970 node.health.StatusExchange$Ask",
            "971 node.health.StatusExchange$Told",
            "972 node.membership.NonVoterList$Entry",
            "973 node.membership.NonVoterList$Entries",
            "974 node.health.RestoreKeeper$Keep",
            "975 gfs.LostChunks",
            "74975 audit.AuditLog$Read",
            "74976 audit.AuditLog$Page",
            "74979 users.Withdrawals$Entry",
            "74983 users.UserList",
            "74984 users.UserChange",
            "74985 users.UserChange$Kind",
            "74986 users.UserMachine$Seed",
            "74987 users.UserMachine$Change",
            "74988 users.UserMachine$Outcome",
            "74989 users.UserMachine$Read",
            "74990 users.UserMachine$Latest",
            "74991 users.UserCopy",
            "74992 users.UserProtocol$Inquire",
            "74993 users.UserProtocol$NoGroup",
            "74994 users.UserProtocol$GroupExists",
            "74995 users.UserProtocol$Fetch",
            "74996 users.UserProtocol$Fetched",
            "74997 users.UserProtocol$Refresh",
            "74998 users.UserProtocol$Refreshed",
            "74999 users.Withdrawals");
  }
}
