package dev.troupe.app.node.formation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.formation.Formation.Down;
import dev.troupe.app.node.formation.Formation.Join;
import dev.troupe.app.node.formation.Formation.Leave;
import dev.troupe.app.node.formation.Formation.Step;
import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.formation.Sight.Standing;
import dev.troupe.app.node.membership.NonVoterList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who lets a node without a vote in, when it goes, and what the voters remember of it. */
class NonVoterRulesTest {
  private static final Incarnation N1 = new Incarnation("n1", 1);
  private static final Incarnation N2 = new Incarnation("n2", 1);
  private static final Incarnation W1 = new Incarnation("a-w1", 1);
  private static final Incarnation W2 = new Incarnation("a-w2", 1);

  @TempDir Path folder;
  private long second;

  private static SortedSet<String> set(String... all) {
    return new TreeSet<>(List.of(all));
  }

  private static JoinRequest request(Incarnation from, String name, String... missed) {
    return new JoinRequest(from, name, set("gfs"), true, set(missed), 6);
  }

  private static JoinReply reply(Incarnation from, long term, boolean counts) {
    return new JoinReply(
        from, from.address(), term, set("n1", "n2"), true, counts, Optional.empty());
  }

  private static Admission.Known known(int floor, Incarnation... members) {
    return new Admission.Known(Set.of(members), Set.of("n1", "n2"), floor);
  }

  private List<Step> run(int seconds, LongFunction<List<Step>> check) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      steps.addAll(check.apply(Duration.ofSeconds(++second).toNanos()));
    }
    return steps;
  }

  private List<Step> run(
      NonVoterFormation node, int seconds, Set<Incarnation> cluster, JoinReply... replies) {
    return run(
        seconds,
        nanos ->
            node
                .check(new NonVoterFormation.View(nanos, cluster, List.of(replies), Set.of()))
                .stream()
                .toList());
  }

  @Test
  void aNodeWithDataJoinsOnlyByWayOfAVoterThatItHasMet() {
    JoinReply own = reply(N1, 0, false);
    JoinReply stranger = reply(N2, 7, false);
    assertThat(new VoterIds(folder).check(stranger, Set.of())).as("at first").isEqualTo(stranger);
    new VoterIds(folder).check(own, Set.of(N1, W1));

    VoterIds restarted = new VoterIds(folder);
    JoinReply refused = restarted.check(stranger, Set.of());
    assertThat(refused.refusal().orElseThrow()).contains("n2 is none of the voters");
    assertThat(run(new NonVoterFormation(), 20, Set.of(), refused)).isEmpty();
    assertThat(run(new NonVoterFormation(), 20, Set.of(), refused, restarted.check(own, Set.of())))
        .containsExactly(new Formation.Join(List.of("n1")));

    restarted.check(stranger, Set.of(N1, N2, W1)); // it has become a voter of this cluster
    assertThat(new VoterIds(folder).check(stranger, Set.of())).isEqualTo(stranger);
  }

  @Test
  void aVoterKeepsItsId() {
    assertThat(VoterIds.ofVoter(folder))
        .isEqualTo(VoterIds.ofVoter(folder))
        .isNotEqualTo(VoterIds.ofVoter(folder.resolve("other")));
  }

  @Test
  void itJoinsTheLeaderOnceAndNeverAgainstARefusal() {
    JoinReply refusal = new JoinReply(N1, "", 3, set(), true, false, Optional.of("no"));
    NonVoterFormation node = new NonVoterFormation();
    assertThat(run(node, 20, Set.of(), refusal, reply(N2, 0, false))).isEmpty();
    assertThat(run(node, 20, Set.of(), reply(N1, 3, false), reply(N2, 0, false)))
        .containsExactly(new Join(List.of("n1")));
  }

  @Test
  void itStaysWithoutVotersAndLeavesForALeaderInAnotherCluster() {
    NonVoterFormation node = new NonVoterFormation();
    Set<Incarnation> cluster = Set.of(W1, N2);
    assertThat(run(node, 100, cluster)).isEmpty();
    assertThat(run(node, 100, cluster, reply(N1, 0, false), reply(N2, 0, true))).isEmpty();
    assertThat(run(node, 5, cluster, reply(N1, 3, false), reply(N2, 0, true))).isEmpty();
    assertThat(run(node, 1, cluster, reply(N1, 3, false)))
        .singleElement()
        .isInstanceOf(Leave.class);
  }

  @Test
  void itMayNotBeTooOldAndMayNotHaveAVotersName() {
    Admission voter = new Admission(new NonVoterList(folder));
    JoinRequest older = new JoinRequest(W1, "w1", set("gfs"), true, set(), 6);
    assertThat(voter.decide(older, known(6, N1, N2), 0)).isEmpty();
    assertThat(voter.decide(older, known(7, N1, N2), 0)).contains(Admission.TOO_OLD);
    assertThat(voter.decide(request(W2, "n2"), known(6, N1, N2), 0).orElseThrow())
        .contains("name of a voter");
    assertThat(voter.admitted(0, Duration.ofSeconds(1))).isEmpty();
    assertThat(voter.decide(request(W1, "w1"), known(6, N1, N2), 0)).isEmpty();
  }

  @Test
  void aMemberKeepsItsNameUntilItFallsSilent() {
    Admission voter = new Admission(new NonVoterList(folder));
    Admission.Known known = known(6, N1, W2);
    assertThat(voter.decide(request(W2, "w"), known, 0)).isEmpty();
    assertThat(voter.decide(request(W1, "w"), known, 0).orElseThrow()).contains("a-w2");
    assertThat(voter.decide(request(W2, "w"), known, 0)).isEmpty();
    long later = Duration.ofSeconds(9).toNanos();
    assertThat(voter.admitted(later, Duration.ofSeconds(3))).isEmpty();
    assertThat(voter.decide(request(W1, "w"), known, later)).isEmpty();
  }

  @Test
  void aRemovalOutlastsARestartAndAVoterThatHasMissedIt() {
    NonVoterList first = new NonVoterList(folder.resolve("n1"));
    NonVoterList late = new NonVoterList(folder.resolve("n2"));
    first.note("w1", "here", set("gfs"));
    first.note("ports", "there", set("store"));
    late.merge(first.entries().all());
    first.remove(first.entry("w1").orElseThrow());
    late.note("w1", "moved", set("gfs"));

    NonVoterList restarted = new NonVoterList(folder.resolve("n1"));
    restarted.merge(late.entries().all());
    late.merge(restarted.entries().all());
    assertThat(late.entries()).isEqualTo(restarted.entries());
    assertThat(late.entries().all()).singleElement().matches(NonVoterList.Entry::removed);
  }

  @Test
  void aBrokenLinkCostsTheNodeWithoutAVoteItsPlaceAndNotTheVoter() {
    SortedMap<Incarnation, Standing> members = new TreeMap<>();
    members.put(N1, new Standing(Stage.UP, true));
    members.put(N2, new Standing(Stage.UP, false));
    members.put(W1, new Standing(Stage.UP, true));
    members.put(W2, new Standing(Stage.WAITS, true));
    SortedMap<String, Beacon> heard =
        new TreeMap<>(
            Map.of("n2", new Beacon(N2, 0, new TreeSet<>(members.keySet()), Optional.empty())));
    List<JoinRequest> requests = List.of(request(W1, "w1", "n2"), request(W2, "w2"));
    Formation leader = new Formation();
    LongFunction<List<Step>> check =
        nanos ->
            leader.look(
                new Sight(
                    nanos, N1, 1, members, true, heard, set("n2"), Set.of(), Set.of(), Set.of(),
                    requests));

    assertThat(run(16, check)).map(step -> ((Down) step).member()).containsExactly(W1);
    members.put(W1, new Standing(Stage.GOING, true));
    assertThat(run(10, check)).isEmpty();
  }
}
