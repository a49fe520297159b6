package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.ClusterView;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.NodeView;
import dev.troupe.app.ops.Place;
import java.nio.file.Path;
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
    assertThat(VoterHandover.of("n2", cluster(3, 3, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n3", cluster(3, 2, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n2", cluster(4, 3, "leader"))).isEqualTo(Handover.DONE);
    assertThat(VoterHandover.of("n2", cluster(3, 2, "leader")))
        .isEqualTo(Handover.waiting("the voters that stay are no majority while n3 is away"));
  }

  @Test
  void nothingBeginsWithoutALeaderOrForTheLastVoter() {
    assertThat(VoterHandover.of("n2", cluster(3, 3, "candidate")))
        .isEqualTo(Handover.waiting("nobody leads"));
    assertThat(VoterHandover.of("n1", cluster(1, 1, "leader")).state())
        .isEqualTo(Handover.State.REFUSED);
  }

  @Test
  void aNodeWithoutTheStoreMustNotBeNeededForTheMastersMajority() {
    ClusterView cluster = cluster(1, 1, "leader");
    ObjectNode status = (ObjectNode) cluster.nodes().get(0).status().orElseThrow();
    ObjectNode voters = status.putObject("services").putObject("masters").putObject("voters");
    voters.put("n1", "").put("w1", "");
    assertThat(VoterHandover.of("w1", cluster))
        .isEqualTo(Handover.waiting("the group masters has no majority without w1"));
    voters.put("w2", "");
    assertThat(VoterHandover.of("w1", cluster)).isEqualTo(Handover.DONE);
  }
}
