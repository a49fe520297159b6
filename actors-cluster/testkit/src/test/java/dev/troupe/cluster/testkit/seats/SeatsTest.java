package dev.troupe.cluster.testkit.seats;

import static java.util.Collections.frequency;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.ClusterRaft;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.BehaviorScenario;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the README's seat booking in the simulator and on real members. */
@Tag("cluster")
class SeatsTest {
  private static final RaftBehavior<Seats> EDITED =
      RaftBehavior.of("seats", new Seats(Map.of()))
          .onCommand(
              Seats.Book.class,
              (seats, it) -> seats.book(new Seats.Book(it.seat(), it.guest() + ", adult")))
          .onQuery(Seats.GuestOf.class, (seats, it) -> seats.guests().getOrDefault(it.seat(), ""));

  private final Duration timeout = Duration.ofSeconds(90);

  static RaftRequest<?> request(RandomGenerator random) {
    String seat = "A" + random.nextInt(50);
    return random.nextBoolean() ? new Seats.Book(seat, "ada") : new Seats.GuestOf(seat);
  }

  @Test
  void survivesSimulatedFaults() throws Exception {
    var simulation = StateMachineSimulation.of(Seats.BEHAVIOR, SeatsTest::request);
    assertThat(simulation.withConfig(SeatsKryo.CONFIG).check(1).answered()).isGreaterThan(50);
  }

  @Test
  @Tag("slow")
  @Timeout(300)
  void booksEachSeatOnceThroughACrashOfTheLeader() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(3)
            .workers(1)
            .config(SeatsKryo.CONFIG)
            .with(SeatsTest::seats)
            .start()) {
      ActorSystem<?> system = cluster.system("w1");
      RaftRef seats = ClusterRaft.get(system).init(Seats.BEHAVIOR);
      CompletionStage<Boolean> booked = seats.ask(new Seats.Book("12A", "ada"), timeout);
      assertThat(join(booked)).isTrue();
      assertThatThrownBy(() -> ClusterRaft.get(system).init(RaftBehavior.of("seats", 0)))
          .hasMessageContaining("another RaftBehavior");

      String leader = leader(cluster);
      RaftRef ofCrashed = cluster.on(leader, SeatsTest::seats);
      List<CompletionStage<Boolean>> bookings = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        bookings.add(seats.ask(new Seats.Book("B" + i, "bob"), timeout));
        if (i == 50) {
          cluster.crash(leader);
        }
      }
      assertThat(bookings).as("a second execution would reply false").allMatch(SeatsTest::join);
      assertThatThrownBy(() -> join(ofCrashed.ask(new Seats.GuestOf("12A"), timeout)))
          .hasMessageContaining("terminated");

      String survivor = leader.equals("n1") ? "n2" : "n1";
      assertThat(
              join(
                  cluster
                      .on(survivor, SeatsTest::seats)
                      .ask(new Seats.Book("12A", "eve"), timeout)))
          .isFalse();
      join(ClusterNode.get(system).voters().remove(leader, timeout));
      assertThat(status(cluster, survivor).configuration().voters()).doesNotContainKey(leader);
      assertThat(join(seats.ask(new Seats.GuestOf("12A"), timeout))).isEqualTo("ada");
    }
  }

  @Test
  void takesAnEditedRuleInTheSimulator() throws Exception {
    var scenario =
        BehaviorScenario.of(Seats.BEHAVIOR, SeatsTest::request)
            .invariant("at most 50 guests", seats -> seats.guests().size() <= 50)
            .replies("a seat is sold once", Seats.Book.class, all -> frequency(all, true) <= 50)
            .upgradeTo(BehaviorScenario.of(EDITED, SeatsTest::request));
    var simulation = StateMachineSimulation.of(scenario);
    assertThat(simulation.withConfig(SeatsKryo.CONFIG).check(1).answered()).isGreaterThan(50);
  }

  @Test
  @Tag("slow")
  @Timeout(120)
  void anOrderlyStopLeavesNothingForTheEditedRuleToRunAgain() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1).config(SeatsKryo.CONFIG).with(SeatsTest::seats).start()) {
      join(cluster.on("n1", SeatsTest::seats).ask(new Seats.Book("12A", "ada"), timeout));
      cluster.stop("n1");
      cluster.restart("n1", system -> ClusterRaft.get(system).init(EDITED));
      RaftRef edited = ClusterRaft.get(cluster.system("n1")).init(EDITED);
      assertThat(join(edited.ask(new Seats.GuestOf("12A"), timeout))).isEqualTo("ada");
      join(edited.ask(new Seats.Book("12B", "bob"), timeout));
      assertThat(join(edited.ask(new Seats.GuestOf("12B"), timeout))).isEqualTo("bob, adult");
    }
  }

  private static RaftRef seats(ActorSystem<?> system) {
    return ClusterRaft.get(system).init(Seats.BEHAVIOR);
  }

  private String leader(TroupeCluster cluster) {
    Optional<String> leader = Optional.empty();
    while (leader.isEmpty()) { // an election may begin at any time; the query waits for its end
      join(cluster.on("n1", SeatsTest::seats).ask(new Seats.GuestOf("12A"), timeout));
      leader = status(cluster, "n1").leader();
    }
    return leader.get();
  }

  private RaftStatus status(TroupeCluster cluster, String node) {
    return join(Raft.get(cluster.system(node)).status(timeout)).stream()
        .filter(it -> it.group().equals(Seats.BEHAVIOR.group()))
        .findFirst()
        .orElseThrow();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
