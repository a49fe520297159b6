package dev.troupe.cluster.voters;

import static dev.troupe.cluster.voters.FoundingRulesTest.known;
import static dev.troupe.cluster.voters.FoundingRulesTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import dev.troupe.raft.Configuration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.Test;

/** Checks views, learners and changes. A node's address is its name, which is one letter. */
class VoterRulesTest {
  private final Report a = logged("A", known(1, "A"), 1, "A", "");

  private static Report logged(
      String name, KnownVoters known, long leads, String voters, String learners) {
    var members = Configuration.of(known(0, voters).voters(), known(0, learners).voters());
    Stage stage = members.isEmpty() ? Stage.EMPTY : Stage.LOGGED;
    return new Report(
        name,
        name,
        true,
        known,
        names(name),
        Map.of("kv", new GroupReport(stage, leads, members, false)));
  }

  private static Report empty(String name, KnownVoters known) {
    return logged(name, known, 0, "", "");
  }

  private static Survey survey(Report... nodes) {
    return LineageRules.withoutForeign(
        nodes[0].known(),
        new Survey(nodes[0], List.of(nodes), Set.of(), Set.of(), Set.of(), Set.of()));
  }

  private static KnownVoters view(Report... nodes) {
    return VoterRules.view(nodes[0].known(), survey(nodes));
  }

  private static Set<String> learners(Report... nodes) {
    return VoterRules.withLearners("kv", nodes[0].groups().get("kv").members(), survey(nodes))
        .learners()
        .keySet();
  }

  @Test
  void aGroupFoundedApartIsIgnoredWithOrWithoutItsLeader() {
    for (long leads : List.of(0L, 9L)) {
      Report b = logged("B", known(5, "B"), leads, "B", "");
      assertThat(view(a, b).voters()).containsOnlyKeys("A");
      assertThat(survey(a, b).leader("kv")).contains(a);
      assertThat(learners(a, b)).isEmpty();
    }
  }

  @Test
  void aNewNodeLearnsFromOnlyOneOfTwoGroups() {
    Report b = logged("B", known(5, "B"), 9, "B", "");
    Report blank = empty("C", known(0, "AC"));
    Report decided = empty("C", view(blank, b, a));
    assertThat(learners(b, blank)).isEmpty();
    assertThat(learners(b, decided)).isEmpty();
    assertThat(learners(a, decided)).containsExactly("C");
  }

  private static Report successorOfA() {
    return logged("B", view(logged("B", known(1, "A"), 2, "B", "")), 2, "B", "");
  }

  @Test
  void aNodeThatMissedTheReplacementOfAllVotersFollowsIt() {
    Report stale = logged("C", known(1, "A"), 0, "A", "C");
    assertThat(view(stale, successorOfA()).voters()).containsOnlyKeys("B");
    assertThat(learners(successorOfA(), stale)).containsExactly("C");
  }

  @Test
  void aChangeWaitsForAGroupThatHasNotStarted() {
    Survey survey =
        survey(
            logged("B", known(1, "A"), 0, "A", "B"),
            logged("A", known(1, "A", "kv", "zk"), 1, "A", "B"));
    VoterChange replace = new VoterChange(names("B"), names("A"));
    assertThat(replace.mayBegin(survey, Set.of()).words()).contains("the groups [zk]");
    assertThat(replace.mayBegin(survey, Set.of("zk"))).isEqualTo(Handover.DONE);
  }

  @Test
  void formerMembersAreNoMistypedNames() {
    Report b = logged("B", successorOfA().known().meeting(names("W")), 2, "B", "");
    Survey later = survey(logged("B", view(b), 2, "B", ""));
    assertThat(new VoterChange(Set.of(), names("AW")).namesMembers(later)).isEqualTo(Handover.DONE);
    assertThat(new VoterChange(Set.of(), names("X")).namesMembers(later).state())
        .isEqualTo(Handover.State.REFUSED);
  }

  @Test
  void theOldestNamesAreForgotten() {
    List<String> many = IntStream.range(0, KnownVoters.MAX_MET).mapToObj(it -> "w" + it).toList();
    assertThat(a.known().meeting(names("W")).meeting(many).met()).isEqualTo(many);
  }

  @Test
  void aReportCarriesTheHistory() {
    Report report = empty("B", successorOfA().known().meeting(names("UVW")));
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "wire", ConfigFactory.defaultReference());
    try {
      var wire = SerializationExtension.get(system);
      assertThat(wire.deserialize(wire.serialize(report).get(), Report.class).get())
          .isEqualTo(report);
    } finally {
      system.terminate();
    }
  }
}
