package dev.troupe.cluster.voters;

import static dev.troupe.cluster.voters.FoundingRulesTest.known;
import static dev.troupe.cluster.voters.FoundingRulesTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.raft.Configuration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the cases that {@link MoveWorld} lacks. The voters A, B and C began at their names. */
class ClaimRulesTest {
  private static final KnownVoters FIRST = known(1, "ABC");
  private static final ClaimRules RULES = new ClaimRules(false);

  private static Report node(String name, String address, KnownVoters known, String cluster) {
    return new Report(name, address, true, known, names(cluster), Map.of());
  }

  private static Survey survey(String unanswered, Report... nodes) {
    return new Survey(nodes[0], List.of(nodes), Set.of(), Set.of(), names(unanswered), Set.of());
  }

  private static ClaimRules.Claim claim(String unanswered, Report... nodes) {
    return RULES.decide(nodes[0].known(), survey(unanswered, nodes), Set.of());
  }

  @Test
  void aMoveNeedsAMajorityInOnePekkoCluster() {
    Report moved = node("A", "X", FIRST, "XB");
    Report b = node("B", "B", FIRST, "XB");
    assertThat(claim("AC", moved, b)).isInstanceOf(ClaimRules.Takes.class);
    assertThat(claim("AC", moved, node("B", "B", FIRST, "XBW")).toString()).contains("asked [W]");
    assertThat(claim("C", moved, b).toString()).contains("may still run at A");
    assertThat(claim("ABC", moved).toString()).contains("no majority");
    assertThat(claim("A", moved, b, node("C", "C", FIRST, "C")).toString())
        .contains("the Pekko cluster of the voter C lacks it");
  }

  @Test
  void aCopyOfTheClusterNeitherAsksNorMovesTheOriginal() {
    Report copy = node("A", "X", FIRST.at(Map.of("B", "Y", "C", "Z")), "XY");
    assertThat(new ClaimRules(true).whomToAsk(copy, List.of(copy))).isEqualTo(names("XYZ"));

    Report settled = node("A", "X", copy.known().at("A", "X", 1), "XY");
    assertThat(claim("", node("A", "A", FIRST, "ABC"), settled)).isEqualTo(new ClaimRules.Holds());
  }

  @Test
  void ofTwoClaimsOfOneGenerationTheLowerAddressStays() {
    Report x = node("A", "X", FIRST.at("A", "X", 1), "XY");
    Report y = node("A", "Y", FIRST.at("A", "Y", 1), "XY");
    assertThat(claim("", y, x)).isEqualTo(new ClaimRules.Holds());
    KnownVoters refuted = ((ClaimRules.Takes) claim("", x, y)).view();
    assertThat(claim("", y, node("A", "X", refuted, "XY"))).isInstanceOf(ClaimRules.Loses.class);
  }

  @Test
  void aNamesakeOfAnEarlierReleaseIsNeitherFollowedNorHeard() {
    Report b = node("B", "B", FIRST, "ABX");
    Report a = node("A", "A", FIRST, "ABX");
    Survey survey = survey("", b, node("A", "X", FIRST.at(Map.of("A", "X")), "ABX"), a);
    assertThat(AddressRules.follow(FIRST, FIRST, survey)).isEqualTo(FIRST);
    assertThat(AddressRules.withoutNamesakes(FIRST, survey).reports()).containsExactly(b, a);
  }

  @Test
  void theLeaderLogsAMoveAndKeepsTheLearners() {
    Configuration now = Configuration.of(FIRST.voters(), Map.of("D", "D"));
    assertThat(AddressRules.logged(FIRST.at("A", "X", 1), now))
        .isEqualTo(Configuration.of(Map.of("A", "X", "B", "B", "C", "C"), Map.of("D", "D")));
  }
}
