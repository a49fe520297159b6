package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.cluster.ClusterRaft;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.raft.Raft;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the class and the settings that the script has cut out of actors-raft's README. */
@Timeout(300)
class SeatsTest {
  private static final Duration LIMIT = Duration.ofSeconds(90);

  @Test
  void survivesSimulatedFaults() throws Exception {
    var simulation = StateMachineSimulation.of(Seats.BEHAVIOR, SeatsTest::request);
    for (int seed = 1; seed <= 3; seed++) {
      assertTrue(simulation.check(seed).answered() > 0);
    }
  }

  @Test
  void booksEachSeatOnceThroughACrashOfTheLeader() {
    try (TroupeCluster cluster = TroupeCluster.ofVoters(3).with(SeatsTest::seats).start()) {
      String leader = leader(cluster.system("n1"));
      RaftRef survivor = cluster.on(leader.equals("n1") ? "n2" : "n1", SeatsTest::seats);
      assertTrue(join(survivor.ask(new Seats.Book("12A", "ada"), LIMIT)));
      List<CompletionStage<Boolean>> bookings = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        bookings.add(survivor.ask(new Seats.Book("B" + i, "bob"), LIMIT));
        if (i == 50) {
          cluster.crash(leader);
        }
      }
      assertTrue(bookings.stream().allMatch(SeatsTest::join), "a second execution replies false");

      cluster.restart(leader);
      RaftRef restarted = cluster.on(leader, SeatsTest::seats);
      assertFalse(join(restarted.ask(new Seats.Book("12A", "eve"), LIMIT)));
      assertEquals("ada", join(restarted.ask(new Seats.GuestOf("12A"), LIMIT)));
    }
  }

  private static RaftRequest<?> request(RandomGenerator random) {
    String seat = "A" + random.nextInt(50);
    return random.nextBoolean() ? new Seats.Book(seat, "ada") : new Seats.GuestOf(seat);
  }

  private static RaftRef seats(ActorSystem<?> system) {
    return ClusterRaft.get(system).init(Seats.BEHAVIOR);
  }

  private static String leader(ActorSystem<?> system) {
    Optional<String> leader = Optional.empty();
    while (leader.isEmpty()) { // the query waits for the end of an election
      join(seats(system).ask(new Seats.GuestOf("12A"), LIMIT));
      leader =
          join(Raft.get(system).status(LIMIT)).stream()
              .filter(status -> status.group().equals(Seats.BEHAVIOR.group()))
              .flatMap(status -> status.leader().stream())
              .findFirst();
    }
    return leader.get();
  }

  private static <T> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
