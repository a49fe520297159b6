package dev.troupe.app.node.formation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.formation.Sight.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What the {@link Formation} of n1 does when gossip, answers and restarts take long. */
class SlowFormationTest {
  private static final Incarnation N1 = new Incarnation("n1", 1);
  private static final Incarnation N2 = new Incarnation("n2", 2);
  private static final Incarnation N3 = new Incarnation("n3", 3);
  private static final Standing UP = new Standing(Stage.UP, true);
  private static final Standing LOST = new Standing(Stage.UP, false);

  private final Formation formation = new Formation();
  private final SortedMap<Incarnation, Standing> members = new TreeMap<>();
  private final SortedMap<String, Beacon> heard = new TreeMap<>();
  private long term = 1;
  private long second;

  @Test
  void theNextInvitationWaitsWhileItWouldCostTheMajority() {
    members.put(N1, UP);
    hear(N2, N2, N3);
    hear(N3, N2, N3);
    run(7);
    heard.remove("n2");
    run(120);
    assertThat(formation.invited()).contains(N2);
    members.put(new Incarnation("n2", 4), UP);
    run(1);
    assertThat(formation.invited()).contains(N3);
  }

  @Test
  void lateGossipIsNoOtherCluster() {
    members.put(N1, UP);
    members.put(N2, UP);
    hear(N3, N1, N2, N3);
    run(45);
    assertThat(formation.invited()).isEmpty();
  }

  @Test
  void anAttemptToJoinGetsItsTimeThoughLeadersComeAndGo() {
    List<Formation.Step> joins = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      term = i % 2 * i;
      joins.addAll(run(1));
    }
    assertThat(joins).hasSizeBetween(5, 10);
  }

  @Test
  void ownPausesDoNotCountAgainstOthersAndASecondDownTakesLonger() {
    members.put(N1, UP);
    members.put(N2, LOST);
    hear(N3);
    run(1);
    second += 30;
    assertThat(run(4)).isEmpty();
    assertThat(run(1)).singleElement().isInstanceOf(Formation.Down.class);
    members.remove(N2);
    members.put(new Incarnation("n2", 4), LOST);
    assertThat(run(10)).isEmpty();
    assertThat(run(1)).singleElement().isInstanceOf(Formation.Down.class);
  }

  private void hear(Incarnation from, Incarnation... cluster) {
    heard.put(
        from.address(), new Beacon(from, 0, new TreeSet<>(List.of(cluster)), Optional.empty()));
  }

  private List<Formation.Step> run(int seconds) {
    List<Formation.Step> steps = new ArrayList<>();
    TreeSet<String> known = new TreeSet<>(List.of("n2", "n3"));
    for (int i = 0; i < seconds; i++) {
      long nanos = Duration.ofSeconds(++second).toNanos();
      steps.addAll(
          formation.look(
              new Sight(
                  nanos, N1, term, members, true, heard, known, Set.of(), Set.of(), Set.of(),
                  List.of())));
    }
    return steps;
  }
}
