package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.ToMember;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.annotation.InternalApi;

/**
 * CRAQ's measurement of reads (§6), in virtual time. One chain serves 64 callers on another node,
 * and each member takes 1 ms for each message that it receives.
 *
 * @param readsPerSecond of virtual time
 * @param queriesPerRead the version queries, each of which is two more messages
 */
@InternalApi
public record ReadScaling(double readsPerSecond, double queriesPerRead) {
  private static final Duration SERVICE = Duration.ofMillis(1);
  private static final Duration MEASURED = Duration.ofSeconds(1);
  private static final int CALLERS = 64;
  private static final int KEYS = 16;

  /**
   * Runs one measurement.
   *
   * @param tailOnly whether it is plain chain replication
   * @param writeShare of all calls, from 0 to below 1
   */
  public static ReadScaling measure(int members, boolean tailOnly, double writeShare) {
    String settings =
        "troupe.craq { chains = 1, copies = %s, reads = %s, repeat-after = 5s }"
            .formatted(members, tailOnly ? "tail" : "any");
    try (CraqWorld world = new CraqWorld(1, "", members, settings)) {
      world.awaitSettled();
      for (int key = 0; key < KEYS; key++) {
        Key name = Key.of("k" + key);
        world.call(CraqWorld.MANAGER, craq -> craq.set(name, new byte[500]));
      }
      cap(world);
      long[] reads = {0};
      for (int caller = 0; caller < CALLERS; caller++) {
        call(world, writeShare, reads);
      }
      world.sim.runFor(MEASURED.dividedBy(5));
      reads[0] = 0;
      long queries = world.sum(CraqCounters::dirtyReads);
      world.sim.runFor(MEASURED);
      queries = world.sum(CraqCounters::dirtyReads) - queries;
      return new ReadScaling(reads[0] * 1e3 / MEASURED.toMillis(), (double) queries / reads[0]);
    }
  }

  private static void cap(CraqWorld world) {
    Map<String, Duration> busyUntil = new HashMap<>();
    world.waits =
        sent -> {
          if (!(sent.message() instanceof ToMember)) {
            return Duration.ZERO;
          }
          Duration now = world.sim.now();
          Duration free = Collections.max(List.of(now, busyUntil.getOrDefault(sent.to(), now)));
          busyUntil.put(sent.to(), free.plus(SERVICE));
          return free.plus(SERVICE).minus(now);
        };
  }

  private static void call(CraqWorld world, double writeShare, long[] reads) {
    Key key = Key.of("k" + world.sim.random().nextInt(KEYS));
    CompletableFuture<?> call =
        world.sim.random().nextDouble() < writeShare
            ? world.on(CraqWorld.MANAGER, craq -> craq.set(key, new byte[500]))
            : world.on(CraqWorld.MANAGER, craq -> craq.get(key)).thenRun(() -> reads[0]++);
    var unused = call.thenRun(() -> call(world, writeShare, reads));
  }
}
