package dev.troupe.zookeeper;

import dev.troupe.raft.SimulatedMember;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What all parts of one run share: its kind, its time and chance, its findings and its counts. */
final class ZooKeeperWorld implements AutoCloseable {
  /** What happens to the members. Clients and their connections fail in each mix. */
  enum FaultMix {
    CALM,
    /** Few faults, each of which lasts for about a session's timeout. */
    LONG_FAULTS,
    /** Those, and many short ones of every kind. */
    STORM
  }

  static final long MILLI = 1_000_000;
  static final long CONTAINER_EMPTY_MILLIS = 700;
  static final long CONTAINER_UNUSED_MILLIS = 1_500;

  /** Times and sizes are small, so that much happens in a short run. */
  private static final SimSettings SETTINGS =
      SimSettings.defaults()
          .withNodeConfig(
              SimulatedMember.SETTINGS
                  + """
                  troupe.raft {
                    heartbeat-interval = 75 ms
                    election-timeout-min = 225 ms
                    election-timeout-max = 450 ms
                    client { request-timeout = 800 ms, retry-interval = 200 ms }
                    storage.max-backoff = 1 s
                    membership.founding-wait = forever
                    snapshot { log-bytes = 12 KiB, keep-bytes = 2 KiB, chunk-bytes = 2000 }
                  }
                  troupe.zookeeper {
                    min-session-timeout = 1 s
                    containers { empty-for = %s ms, unused-for = %s ms }
                  }
                  """
                      .formatted(CONTAINER_EMPTY_MILLIS, CONTAINER_UNUSED_MILLIS));

  final Sim sim;
  final List<String> members;
  final boolean linearizableReads;
  final FaultMix faultMix;

  /** Whether one in two long faults is of disks, so that a leader may stay and not commit. */
  final boolean disksStall;

  /** Short in some runs, so that most of their writes go through the log in pieces. */
  final int pieceBytes;

  private final Map<Reached, Long> counts = new EnumMap<>(Reached.class);

  ZooKeeperWorld(long seed, String replay) {
    sim = Sim.seeded(seed, SETTINGS.withReplayHint(replay));
    members = IntStream.rangeClosed(1, seed % 5 == 0 ? 5 : 3).mapToObj(n -> "n" + n).toList();
    linearizableReads = seed % 3 == 0;
    FaultMix rough = seed % 2 == 0 ? FaultMix.LONG_FAULTS : FaultMix.STORM;
    faultMix = seed % 7 == 0 ? FaultMix.CALM : rough;
    disksStall = seed % 4 == 2;
    pieceBytes = seed % 3 == 2 ? 24 : Integer.MAX_VALUE;
  }

  /** The true time, in nanoseconds. */
  long now() {
    return sim.now().toNanos();
  }

  void after(long nanos, Runnable action) {
    sim.schedule(Duration.ofNanos(nanos), action);
  }

  int below(int bound) {
    return sim.random().nextInt(bound);
  }

  boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  /** Nanoseconds between so many milliseconds. */
  long between(long minMillis, long maxMillis) {
    return sim.random().nextLong(minMillis * MILLI, maxMillis * MILLI);
  }

  <T> T anyOf(List<T> some) {
    return some.get(below(some.size()));
  }

  /** Ends the run behind the present task unless the rule holds, and returns whether it does. */
  boolean require(boolean holds, String rule, Supplier<String> what) {
    if (!holds) {
      sim.found(rule, what.get());
    }
    return holds;
  }

  void count(Reached what) {
    counts.merge(what, 1L, Long::sum);
  }

  void countIf(boolean happened, Reached what) {
    if (happened) {
      count(what);
    }
  }

  Counts counts() {
    Map<String, Long> byName = new LinkedHashMap<>();
    for (Reached what : Reached.values()) {
      byName.put(what.inWords(), counts.getOrDefault(what, 0L));
    }
    return new Counts(byName);
  }

  @Override
  public void close() {
    sim.close();
  }
}
