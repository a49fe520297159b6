package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleVotersTest {

  private static NodeSettings n1(String more) {
    String settings =
        """
        troupe.node { name = n1, data = data, ports.cluster = 9001 }
        troupe.node.members {
          n1 { host = "127.0.0.1", cluster-port = 9001 }
          n2 { host = "127.0.0.1", cluster-port = 9002 }
          n3 { host = "127.0.0.1", cluster-port = 9003 }
        }
        """;
    return NodeSettings.of(
        ConfigFactory.parseString(settings + more).withFallback(ConfigFactory.defaultReference()));
  }

  private static Configuration voters(Integer... nodes) {
    return Configuration.of(
        Stream.of(nodes)
            .collect(Collectors.toMap(i -> "n" + i, i -> "pekko://troupe@127.0.0.1:900" + i)));
  }

  private static RaftStatus ledBy(String leader, Configuration voters) {
    RoleName role = leader.equals("n1") ? RoleName.LEADER : RoleName.FOLLOWER;
    return new RaftStatus(
        "g",
        "n1",
        role,
        1,
        Optional.of(leader),
        1,
        1,
        1,
        0,
        voters,
        new RaftStatus.OnDisk(0, 0, 0),
        new RaftStatus.Elections(0, 0),
        Optional.empty());
  }

  private static Optional<Configuration> next(
      String settings, RaftStatus store, boolean reachable, String... rolesOfN4) {
    Directory.Node n4 =
        new Directory.Node("n4", new TreeSet<>(List.of(rolesOfN4)), "", 0, reachable, null);
    return RoleVoters.MASTERS
        .next(n1(settings), ledBy("n1", voters(1, 2, 3)), Optional.of(store), Map.of("n4", n4))
        .map(Configuration::of);
  }

  @Test
  void theFoundersAreTheStoresVotersOfTodayThatPlayGfs() {
    assertThat(RoleVoters.MASTERS.founders(n1(""), voters(1, 4, 5)))
        .containsOnlyKeys("n1", "n4", "n5");
    NodeSettings mixed = n1("troupe.node.members { n2.roles = [store], n3.roles = [gfs] }");
    assertThat(RoleVoters.MASTERS.founders(mixed, voters(1, 2))).containsOnlyKeys("n1", "n3");
    assertThat(RoleVoters.MASTERS.founders(n1("troupe.node.joins = on"), Configuration.NONE))
        .doesNotContainKey("n1");
  }

  @Test
  void aNodeOnANewDiskFoundsNoGroupAloneIfItsLogOrItsSettingsNameOthers() {
    assertThat(RoleVoters.USERS.founders(n1(""), catchingUp(1))).containsOnlyKeys("n1", "n2", "n3");
    NodeSettings only = n1("troupe.node.members { n2.roles = [store], n3.roles = [store] }");
    assertThat(RoleVoters.MASTERS.founders(only, catchingUp(1, 2, 3, 4)))
        .containsOnlyKeys("n1", "n4");
    assertThat(RoleVoters.USERS.founders(n1("troupe.node.joins = on"), catchingUp(1, 2, 3)))
        .containsOnlyKeys("n2", "n3");
  }

  private static RaftStatus catchingUp(Integer... nodes) {
    return new RaftStatus(
        "g",
        "n1",
        RoleName.LEARNER,
        1,
        Optional.of("n2"),
        1,
        1,
        1,
        0,
        voters(nodes),
        new RaftStatus.OnDisk(0, 0, 0),
        new RaftStatus.Elections(0, 0),
        Optional.empty());
  }

  @Test
  void theGroupFollowsTheStoreAsItsLeaderKnowsIt() {
    assertThat(next("", ledBy("n1", voters(1, 2, 4)), true, "store", "gfs"))
        .contains(voters(1, 2, 4));
    assertThat(next("", ledBy("n2", voters(1, 2, 4)), true, "store", "gfs")).isEmpty();
  }

  @Test
  void aNodeIsAddedOnlyIfItIsThereAndPlaysGfs() {
    assertThat(next("", ledBy("n1", voters(1, 2, 3, 4)), false, "store", "gfs")).isEmpty();
    assertThat(next("", ledBy("n1", voters(1, 2, 3, 4)), true, "store")).isEmpty();
  }

  @Test
  void aNodeThatHasGivenUpTheRoleGoesThoughItLeadsTheStore() {
    assertThat(next("troupe.node.members.n3.roles = [store]", ledBy("n3", voters(1, 2, 3)), true))
        .contains(voters(1, 2));
  }

  @Test
  void aNodeWithoutTheStoreStays() {
    assertThat(next("troupe.node.members.n3.roles = [gfs]", ledBy("n1", voters(1, 2)), true))
        .isEmpty();
  }

  @Test
  void withoutAStoreANodeGoesThatIsNeitherListedNorSeen() {
    NodeSettings node = n1("troupe.node.roles = [gfs]");
    assertThat(
            RoleVoters.MASTERS.next(
                node, ledBy("n1", voters(1, 2, 3, 4)), Optional.empty(), Map.of()))
        .contains(voters(1, 2, 3).voters());
  }

  @Test
  void aPinIsRefusedWhereTheMastersAreReplicated(@TempDir Path data) throws IOException {
    NodeSettings node = n1("troupe.node.data = \"" + data + "\"");
    Files.writeString(RoleVoters.MASTERS.file(node), "{}");
    Config pinned =
        ConfigFactory.parseString("troupe.gfs.master-node = n1")
            .withFallback(ConfigFactory.defaultReference());
    assertThatThrownBy(() -> NodeConfig.complete(pinned, node))
        .hasMessageContaining("would know no file");
  }
}
