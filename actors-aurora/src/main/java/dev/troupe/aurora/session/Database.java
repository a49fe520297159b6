package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.scratch.ScratchDisk;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** What the sessions of one node share. */
final class Database {
  private static final Duration LONGEST_GATHERING = Duration.ofMillis(5);

  final Volume volume;
  final SqlSettings settings;
  final NodeClock clock;
  final Pool readers;
  final Spools spools;

  /** Has one engine, and to hold it is to have the turn to write. */
  final Pool writer;

  final GroupCommit groupCommit;

  /** A query with one of these may keep its engine while others wait. */
  final Semaphore longQueries;

  final Semaphore sessions;
  final LongAdder statements = new LongAdder();
  final LongAdder errors = new LongAdder();
  final LongAdder commits = new LongAdder();

  Database(Volume volume, SqlSettings settings, NodeClock clock, ScratchDisk disk, Spools spools) {
    this.spools = spools;
    this.volume = volume;
    this.settings = settings;
    this.clock = clock;
    readers =
        new Pool(
            Stream.generate(() -> new Engine(false, settings.read(), 0, disk))
                .limit(settings.readEngines())
                .toList());
    writer =
        new Pool(List.of(new Engine(true, settings.write(), volume.maxTransactionBytes(), disk)));
    groupCommit = new GroupCommit(volume::holdRedo, LONGEST_GATHERING);
    longQueries = new Semaphore(settings.readEngines() - 1);
    sessions = new Semaphore(settings.maxActiveSessions());
  }

  SqlCounters counters() {
    return new SqlCounters(statements.sum(), errors.sum(), commits.sum(), writer.waiters());
  }
}
