package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.ScrubCursor;
import dev.troupe.gfs.disk.StoredReplica;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads all replicas again and again, in the order of their handles, so that damage which no reader
 * meets is found while other replicas are still good (§5.2). The next heartbeat reports it.
 *
 * <p>It reads one piece at a time, between the replica's changes. After a restart it goes on behind
 * the {@link ScrubCursor}.
 */
final class ReplicaScrubber {

  /** A read counts as at least so many bytes, since a small replica costs its seeks too. */
  private static final int MIN_COST = GfsLimits.BLOCK;

  /** Heartbeats between two writes of the cursor. */
  private static final int SAVE = 10;

  /** What is not read within so long is not made up for later. */
  private static final long BURST = TimeUnit.MILLISECONDS.toNanos(200);

  private static final long START = Long.MIN_VALUE;
  private static final double SECOND = (double) TimeUnit.SECONDS.toNanos(1);
  private static final Comparator<ScrubCursor> PROGRESS =
      Comparator.comparingLong(ScrubCursor::pass).thenComparingLong(ScrubCursor::handle);
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaScrubber.class);

  private final World world;
  private final ChunkServerSettings.Storage settings;
  private ScrubCursor cursor = new ScrubCursor(0, 0, ScrubCursor.END);
  private ScrubCursor saved = cursor;

  /** The replica that it is in, and how far; null between two. */
  private Replica current;

  private long offset;

  /** Bytes that it may read now; below 0 after a read that was larger. */
  private double allowance;

  private long tickedAt;

  /** Tasks that it waits for. */
  private int working;

  private int saving;
  private long beats;
  private long bytes;
  private long damaged;

  ReplicaScrubber(World world) {
    this.world = world;
    this.settings = world.settings.storage();
    this.tickedAt = world.now();
    if (settings.scrubBytesPerSecond() > 0) {
      world.disks.serving().forEach(this::load);
    }
  }

  private void load(ChunkDisk disk) {
    working++;
    disk.run(
        () -> ScrubCursor.read(disk.store).orElse(null),
        (found, failure) -> {
          working--;
          if (found != null && PROGRESS.compare(found, cursor) > 0) {
            cursor = found;
            saved = found;
          }
        });
  }

  /** The next pass begins with the tick of a heartbeat. */
  boolean needsTicks() {
    return working > 0 || cursor.handle() != ScrubCursor.END;
  }

  void tick() {
    long now = world.now();
    double perNano = world.disks.serving().size() * (settings.scrubBytesPerSecond() / SECOND);
    allowance = Math.min(allowance + perNano * (now - tickedAt), perNano * BURST);
    tickedAt = now;
    next();
  }

  private void next() {
    if (working > 0 || allowance <= 0 || world.draining || !isInPass()) {
      return;
    }
    Map.Entry<Long, Replica> next = world.replicas.higherEntry(cursor.handle());
    if (current == null || world.replicas.get(current.handle) != current) {
      current = next == null ? null : next.getValue();
      offset = 0;
    }
    if (current == null) {
      reach(ScrubCursor.END);
    } else {
      read(current, offset);
    }
  }

  /** Begins a pass if it is time, or if the clock was set back. */
  private boolean isInPass() {
    long now = world.clock.wallMillis();
    long since = now - cursor.begunMillis();
    boolean due = cursor.pass() == 0 || since < 0 || since >= settings.scrubInterval().toMillis();
    if (cursor.handle() == ScrubCursor.END && due) {
      cursor = new ScrubCursor(cursor.pass() + 1, now, START);
    }
    return cursor.handle() != ScrubCursor.END;
  }

  private void read(Replica replica, long from) {
    if (!world.budget.take(GfsLimits.PIECE)) {
      return; // Clients come first.
    }
    working++;
    boolean wasGood = !replica.isDamaged();
    replica.change(
        stored -> check(stored, from),
        refusal -> {
          working--;
          world.budget.give(GfsLimits.PIECE);
          boolean good = refusal == null && replica.stored() != null && !replica.isDamaged();
          long read = good ? Math.min(GfsLimits.PIECE, Math.max(0, replica.tail() - from)) : 0;
          allowance -= Math.max(MIN_COST, read);
          bytes += read;
          damaged += wasGood && refusal == Refusal.DAMAGED ? 1 : 0;
          offset = from + GfsLimits.PIECE;
          // A failure that is not the replica's own is left to the next pass.
          if (!good || offset >= replica.tail()) {
            reach(replica.handle);
          }
          next();
        });
  }

  private static StoredReplica check(StoredReplica stored, long from) throws IOException {
    if (stored != null && stored.damage() == null) {
      if (from == 0) {
        stored.verifyLog();
      }
      stored.read(from, GfsLimits.PIECE);
    }
    return stored;
  }

  private void reach(long handle) {
    current = null;
    cursor = new ScrubCursor(cursor.pass(), cursor.begunMillis(), handle);
  }

  /** Writes the cursor to the disks now and then; once for each heartbeat. */
  void save() {
    if (++beats % SAVE != 0 || saving > 0 || cursor.equals(saved) || world.replicas.isEmpty()) {
      return;
    }
    ScrubCursor now = cursor;
    List<ChunkDisk> disks = world.disks.serving();
    saving = disks.size();
    for (ChunkDisk disk : disks) {
      disk.run(
          () -> {
            now.write(disk.store);
            return now;
          },
          (written, failure) -> {
            saving--;
            if (failure == null) {
              saved = written;
            } else {
              LOG.debug("The scrubbing's progress is not saved on {}", disk.name, failure);
            }
          });
    }
  }

  ChunkServerStatus.Scrubbing status() {
    boolean inPass = cursor.handle() != ScrubCursor.END;
    return new ChunkServerStatus.Scrubbing(
        bytes,
        damaged,
        inPass ? cursor.pass() - 1 : cursor.pass(),
        inPass ? Math.max(0, world.clock.wallMillis() - cursor.begunMillis()) : 0);
  }
}
