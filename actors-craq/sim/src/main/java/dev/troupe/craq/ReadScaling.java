package dev.troupe.craq;

import dev.troupe.craq.protocol.CraqMessage;
import dev.troupe.craq.protocol.CraqMessage.AskVersion;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.CraqMessage.Version;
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
 * @param messagesPerRead the request, the answer, and a share of the version queries and theirs
 */
@InternalApi
public record ReadScaling(double readsPerSecond, double messagesPerRead) {
  private static final Duration SERVICE = Duration.ofMillis(1);
  private static final Duration MEASURED = Duration.ofSeconds(2);
  private static final int CALLERS = 64;

  /**
   * Runs one measurement.
   *
   * @param tailOnly whether it is plain chain replication
   * @param writeShare of all calls, from 0 to below 1
   * @param keys among which each call draws; the fewer they are, the more reads meet a dirty one
   */
  public static ReadScaling measure(int members, boolean tailOnly, double writeShare, int keys) {
    String settings =
        "troupe.craq { chains = 1, copies = %s, reads = %s, repeat-after = 5s }"
            .formatted(members, tailOnly ? "tail" : "any");
    try (CraqWorld world = new CraqWorld(1, "", members, settings)) {
      world.awaitSettled();
      cap(world);
      Callers callers = new Callers(world, writeShare, keys);
      for (int caller = 0; caller < CALLERS; caller++) {
        callers.call();
      }
      world.sim.runFor(MEASURED.dividedBy(5));
      callers.reads = 0;
      long[] messages = {0};
      world.carries =
          sent -> {
            CraqMessage it = sent.message();
            messages[0] +=
                it instanceof Read || it instanceof AskVersion || it instanceof Version ? 1 : 0;
            return true;
          };
      world.sim.runFor(MEASURED);
      return new ReadScaling(
          callers.reads * 1e3 / MEASURED.toMillis(), 1 + (double) messages[0] / callers.reads);
    }
  }

  /**
   * The ratio to the tail alone if no read met a dirty key and no write shared a message. A middle
   * member then receives its share of the reads, and each write's offer, confirmation and
   * acknowledgement.
   */
  public static double idealRatio(int members, double writeShare) {
    return 1 / ((1 - writeShare) / members + 3 * writeShare);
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

  private static final class Callers {
    private final CraqWorld world;
    private final double writeShare;
    private final int keys;
    private long calls;
    long reads;

    Callers(CraqWorld world, double writeShare, int keys) {
      this.world = world;
      this.writeShare = writeShare;
      this.keys = keys;
    }

    /** The writes come evenly, so that a short run has their exact share. */
    void call() {
      Key key = Key.of("k" + world.sim.random().nextInt(keys));
      calls++;
      CompletableFuture<?> call =
          (long) (calls * writeShare) > (long) ((calls - 1) * writeShare)
              ? world.on(CraqWorld.MANAGER, craq -> craq.set(key, new byte[500]))
              : world.on(CraqWorld.MANAGER, craq -> craq.get(key)).thenRun(() -> reads++);
      var unused = call.thenRun(this::call);
    }
  }
}
