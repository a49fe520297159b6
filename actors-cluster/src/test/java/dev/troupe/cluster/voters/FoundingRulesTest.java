package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import dev.troupe.raft.Configuration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Here a node's address is its name, which is one letter. */
class FoundingRulesTest {
  static Set<String> names(String letters) {
    return new TreeSet<>(letters.chars().mapToObj(Character::toString).toList());
  }

  static KnownVoters known(long epoch, String voters, String... groups) {
    SortedMap<String, String> all = new TreeMap<>();
    names(voters).forEach(it -> all.put(it, it));
    return new KnownVoters(epoch, all, Set.of(groups));
  }

  private static Report node(String name, KnownVoters known, String cluster, Stage stage) {
    return new Report(
        name,
        name,
        true,
        known,
        names(cluster),
        Map.of("kv", new GroupReport(stage, 0, Configuration.NONE, false)));
  }

  private static Report blank(String name, String cluster) {
    return node(name, known(0, "ABC"), cluster, Stage.EMPTY);
  }

  /** At the first of the nodes, whose seeds are A, B and C. */
  private static String obstacle(String bystanders, String rivals, Report... nodes) {
    Survey survey =
        new Survey(nodes[0], List.of(nodes), names(bystanders), Set.of(), Set.of(), Set.of());
    return new FoundingRules(names("ABC"), false, false)
        .obstacle("kv", VoterRules.view(nodes[0].known(), survey), survey, names(rivals), Set.of())
        .orElse("");
  }

  private static String withPlain(String seeds, String plain, Report... nodes) {
    Survey survey =
        new Survey(nodes[0], List.of(nodes), names(plain), Set.of(), Set.of(), Set.of());
    return new FoundingRules(names(seeds), seeds.isEmpty(), false)
        .obstacle("kv", VoterRules.view(nodes[0].known(), survey), survey, Set.of(), names(plain))
        .orElse("");
  }

  @Test
  void withoutSeedsTheNamedVotersFoundBeforeTheyJoin() {
    Report b = blank("B", "");
    Report c = blank("C", "");
    assertThat(withPlain("", "", node("A", known(0, "A"), "", Stage.EMPTY))).isEmpty();
    assertThat(withPlain("", "", b, c, blank("A", ""))).isEmpty();
    assertThat(withPlain("", "", b, c)).contains("[A] have not started");
    assertThat(withPlain("", "", b)).contains("[A, C] have not started");
    assertThat(withPlain("", "", b, c, node("A", known(1, "A"), "A", Stage.LOGGED)))
        .contains("A may have its log");
  }

  @Test
  void aSeedThatNeverStartsTroupeHoldsUpOnlyAGroupThatHasExisted() {
    Report b = blank("B", "ABC");
    assertThat(withPlain("ABC", "A", b, blank("C", "ABC"))).isEmpty();
    assertThat(withPlain("ABC", "A", blank("B", ""), blank("C", ""))).isEmpty();
    assertThat(withPlain("ABC", "A", b, node("C", known(1, "ABC", "kv"), "ABC", Stage.EMPTY)))
        .contains("[A] have not started");
  }

  @Test
  void emptyFoldersWaitForAllSeeds() {
    assertThat(obstacle("", "", blank("A", ""), blank("B", ""), blank("C", ""))).isEmpty();
    assertThat(obstacle("", "", blank("A", ""), blank("B", ""))).contains("not joined");
    assertThat(obstacle("", "", blank("A", "AB"), blank("B", "AB")))
        .contains("[C] have not started");
    assertThat(obstacle("", "", blank("A", "A"))).contains("[B, C] have not started");
  }

  @Test
  void nobodyFoundsBesideANodeThatMayHaveALog() {
    Report b = blank("B", "ABC");
    Report c = blank("C", "ABC");
    for (Stage stage : List.of(Stage.LOGGED, Stage.UNKNOWN)) {
      assertThat(obstacle("", "", b, c, node("A", known(1, "ABC"), "ABC", stage)))
          .contains("A may have its log");
    }
    assertThat(obstacle("", "", b, c)).contains("[A] do not answer");
    assertThat(obstacle("A", "", b, c)).contains("[A] have not started");
    assertThat(obstacle("", "", blank("B", "BC"), c)).contains("[A] do not answer");
    assertThat(obstacle("", "D", b, c, blank("A", "ABC"))).contains("[D] do not answer");
  }

  @Test
  void aMemberWithoutTroupeAndWithoutAVoteHoldsNobodyUp() {
    assertThat(obstacle("W", "", blank("A", "ABCW"), blank("B", "ABCW"), blank("C", "ABCW")))
        .isEmpty();
  }

  @Test
  void aLaterGroupNeedsOnlyAMajorityThatHasKeptItsFolders() {
    assertThat(obstacle("", "", established("A"), established("B"))).isEmpty();
    assertThat(obstacle("", "", established("A"), blank("B", "AB")))
        .contains("[C] have not started");
  }

  private static Report established(String name) {
    Map<String, GroupReport> groups = new TreeMap<>(blank(name, "").groups());
    groups.put("old", new GroupReport(Stage.LOGGED, 0, Configuration.NONE, false));
    return new Report(name, name, true, known(1, "ABC", "old"), names("AB"), groups);
  }

  @Test
  void aWorkerRemembersForAVoterThatIsDown() {
    for (String voters : List.of("A", "ABC")) {
      Report worker = new Report("W", "W", false, known(1, voters, "kv"), names("BCW"), Map.of());
      assertThat(obstacle("", "", blank("B", "BCW"), blank("C", "BCW"), worker))
          .contains("voters [A]");
    }
  }

  @Test
  void ofTwoProposalsOneWinsUnlessTheOtherIsDecided() {
    Report a = node("A", known(0, "A"), "ABC", Stage.EMPTY);
    Report c = blank("C", "ABC");
    assertThat(obstacle("", "", a, blank("B", "ABC"), c)).isEmpty();
    assertThat(obstacle("", "", c, blank("B", "ABC"), a)).contains("waits for the voters [A]");
    assertThat(obstacle("", "", a, node("B", known(1, "BC"), "ABC", Stage.EMPTY), c))
        .contains("waits for the voters [B, C]");
  }
}
