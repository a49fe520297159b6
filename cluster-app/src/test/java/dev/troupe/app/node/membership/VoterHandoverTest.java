package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.voters.Handover;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VoterHandoverTest {

  /** The first nodes answer, and the first of them has the given role. */
  private static ClusterView cluster(int voters, int answering, String first) {
    return new ClusterView(
        IntStream.rangeClosed(1, answering)
            .mapToObj(
                i -> {
                  ObjectNode status = Json.MAPPER.createObjectNode();
                  ObjectNode group = status.putArray("groups").addObject();
                  group.put("group", "kv").put("member", "n" + i).put("term", 1);
                  group.put("role", i == 1 ? first : "follower");
                  ObjectNode names = group.putObject("voters");
                  IntStream.rangeClosed(1, voters).forEach(voter -> names.put("n" + voter, ""));
                  return new NodeView(
                      Place.of(Path.of(""), 7400, i), Optional.empty(), Optional.of(status));
                })
            .toList());
  }

  @Test
  void theVotersThatStayMustBeAbleToCommit() {
    assertThat(VoterHandover.of("n2", true, cluster(3, 3, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n3", true, cluster(3, 2, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n2", true, cluster(4, 3, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n2", true, cluster(3, 2, "leader")))
        .isEqualTo(
            Handover.waiting(
                "the voters that stay in the group kv are no majority while n3 is away"));
  }

  @Test
  void nothingBeginsWithoutALeaderOrForTheLastVoter() {
    assertThat(VoterHandover.of("n2", true, cluster(3, 3, "candidate")))
        .isEqualTo(Handover.waiting("nobody leads"));
    assertThat(VoterHandover.of("n1", true, cluster(1, 1, "leader")).state())
        .isEqualTo(Handover.State.REFUSED);
  }

  /** The named nodes answer with their member of a group that has these voters. */
  private static ClusterView with(
      ClusterView cluster, String group, List<String> answering, String... voters) {
    for (NodeView node : cluster.nodes()) {
      if (answering.contains(node.place().name())) {
        ObjectNode status = (ObjectNode) node.status().orElseThrow();
        ObjectNode names =
            status.putObject("services").putObject(group).put("term", 1).putObject("voters");
        List.of(voters).forEach(voter -> names.put(voter, ""));
      }
    }
    return cluster;
  }

  @Test
  void aNodeWithoutTheStoreMustNotBeNeededForTheMastersMajority() {
    ClusterView two = with(cluster(1, 1, "leader"), "masters", List.of("n1"), "n1", "w1");
    assertThat(VoterHandover.of("w1", false, two).words()).contains("no majority without w1");
    ClusterView three =
        with(cluster(2, 2, "leader"), "masters", List.of("n1", "n2"), "n1", "n2", "w1");
    assertThat(VoterHandover.of("w1", false, three)).isEqualTo(Handover.DONE);
  }

  @Test
  void aGroupOnFewerNodesThanTheStoreCountsItsOwnVoters() {
    ClusterView only = with(cluster(3, 3, "leader"), "zookeeper", List.of("n3"), "n3");
    assertThat(VoterHandover.of("n3", true, only).state()).isEqualTo(Handover.State.REFUSED);
    assertThat(VoterHandover.of("n2", true, only)).isEqualTo(Handover.DONE);

    ClusterView oneIsDead =
        with(cluster(5, 4, "leader"), "zookeeper", List.of("n3", "n4"), "n3", "n4", "n5");
    assertThat(VoterHandover.of("n3", true, oneIsDead).words())
        .contains("in the group zookeeper are no majority while n5");
    assertThat(VoterHandover.of("n5", true, oneIsDead)).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.roleGroupsOf("n5", oneIsDead)).hasSize(1);
  }
}
