package dev.troupe.aurora.session;

import dev.troupe.aurora.scratch.Scratch;
import dev.troupe.aurora.scratch.ScratchDisk;
import dev.troupe.aurora.scratch.ScratchFile;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Keeps a node's spools from their first answers until their clients attach to them. */
final class Spools {
  /** A client attaches at once, unless the answer has not reached it. */
  private static final Duration UNCLAIMED = Duration.ofMinutes(1);

  private record Offer(Spool spool, long since) {}

  private final Map<Long, Offer> offers = new ConcurrentHashMap<>();
  private final ScratchDisk disk;
  private final KryoCodec codec;
  private final NodeClock clock;
  private final RandomGenerator random;

  Spools(ScratchDisk disk, KryoCodec codec, NodeClock clock, RandomGenerator random) {
    this.disk = disk;
    this.codec = codec;
    this.clock = clock;
    this.random = random;
  }

  Spool open(Job query) {
    ScratchFile file = new ScratchFile(new Scratch(Optional.of(disk), 0));
    return new Spool(random.nextLong() | 1, query, file, codec, clock);
  }

  void offer(Spool spool) {
    offers.put(spool.number, new Offer(spool, clock.monotonicNanos()));
  }

  Optional<Spool> claim(long number) {
    return Optional.ofNullable(offers.remove(number)).map(Offer::spool);
  }

  void tick() {
    cancelOlderThan(UNCLAIMED);
  }

  void cancelOlderThan(Duration age) {
    offers.forEach(
        (number, offer) -> {
          if (clock.monotonicNanos() - offer.since() >= age.toNanos()) {
            claim(number).ifPresent(spool -> spool.cancel(Run.cancelled()));
          }
        });
  }
}
