package dev.troupe.bench.journal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.result.Transport;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import dev.troupe.replicated.ReplicatedGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.LoggerFactory;

/**
 * The two journals take turns on the leader's node. All members are in this JVM, each with its own
 * ActorSystem, sockets and folder.
 *
 * @param events that each actor writes in a turn
 * @param warmUp runs that begin within this time do not count
 */
public record JournalBench(
    int members,
    Transport transport,
    int events,
    int runs,
    Duration warmUp,
    Path folder,
    Consumer<String> progress) {
  private static final List<Integer> ACTORS = List.of(1, 64);
  private static final String REPLICATED = "replicated";
  private static final String LOCAL = "local";

  /** The rows of the table. */
  public static List<Work> works() {
    return ACTORS.stream().map(JournalBench::work).toList();
  }

  private static Work work(int actors) {
    return new Work(actors + (actors == 1 ? " id" : " ids"), "event");
  }

  /** Measures, and deletes what it has written. */
  public Stints run() throws IOException, InterruptedException {
    // Four nodes that start and stop would bury the progress under their logs.
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
    Folders.empty(folder);
    List<ActorSystem<?>> systems = new ArrayList<>();
    try {
      List<Integer> ports = FreePorts.find(members);
      CompletableFuture<ActorSystem<?>> leader = new CompletableFuture<>();
      for (int port : ports) {
        ActorSystem<?> member =
            start("n" + port, replicated(port, ports) + transport.laneSetting());
        systems.add(member);
        ReplicatedGroup.get(member)
            .subscribe(
                now -> {
                  if (now.term() > 0) {
                    leader.complete(member);
                  }
                });
      }
      systems.add(
          start(
              LOCAL,
              "pekko.persistence { journal.plugin = troupe.journal, snapshot-store.plugin = troupe.snapshot-store }"));
      return measure(leader.orTimeout(1, TimeUnit.MINUTES).join(), systems.get(members));
    } finally {
      systems.forEach(ActorSystem::terminate);
      systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
      Folders.delete(folder);
    }
  }

  private Stints measure(ActorSystem<?> replicated, ActorSystem<?> local)
      throws IOException, InterruptedException {
    long warm = System.nanoTime() + warmUp.toNanos();
    for (int run = 1; System.nanoTime() - warm < 0; run++) {
      progress.accept("warming up");
      takeTurns(replicated, local, "warm" + run, new Stints());
    }
    Stints stints = new Stints(REPLICATED, LOCAL);
    for (int run = 1; run <= runs; run++) {
      progress.accept("run " + run + " of " + runs);
      takeTurns(replicated, local, "run" + run, stints);
    }
    return stints;
  }

  private void takeTurns(ActorSystem<?> replicated, ActorSystem<?> local, String run, Stints stints)
      throws IOException, InterruptedException {
    for (int actors : ACTORS) {
      stints.add(work(actors), REPLICATED, turn(replicated, run + "of" + actors, actors));
      stints.add(work(actors), LOCAL, turn(local, run + "of" + actors, actors));
    }
  }

  private Stint turn(ActorSystem<?> system, String name, int actors)
      throws IOException, InterruptedException {
    Stint stint =
        new StopWatch(List.of())
            .time(
                (double) actors * events,
                latencies -> play(system, name, actors, events, latencies));
    play(system, name, actors, 0, StopWatch.latencies()); // a recovery must find them all
    return stint;
  }

  private void play(
      ActorSystem<?> system, String name, int actors, int wanted, Histogram latencies) {
    List<CompletableFuture<Long>> all =
        IntStream.range(0, actors)
            .mapToObj(i -> Persisting.start(system, name + "-" + i, wanted, latencies))
            .toList();
    for (CompletableFuture<Long> one : all) {
      if (one.join() != events) {
        throw new IllegalStateException("an actor has " + one.join() + " events, not " + events);
      }
    }
  }

  private static String replicated(int own, List<Integer> ports) {
    return """
        include "troupe-replicated"
        pekko.actor.provider = remote
        pekko.remote.warn-about-direct-use = off
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
        troupe.raft.membership.founding-wait = forever
        troupe.replicated.members { %s }
        """
        .formatted(
            own,
            ports.stream()
                .map(port -> "n" + port + " = \"127.0.0.1:" + port + "\"")
                .collect(Collectors.joining(", ")));
  }

  private ActorSystem<?> start(String name, String settings) {
    Config own =
        ConfigFactory.parseMap(Map.of("troupe.journal.dir", folder.resolve(name).toString()));
    return ActorSystem.create(
        Behaviors.empty(),
        "bench",
        ConfigFactory.load(ConfigFactory.parseString(settings).withFallback(own)));
  }
}
