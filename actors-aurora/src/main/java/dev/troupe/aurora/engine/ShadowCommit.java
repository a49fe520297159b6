package dev.troupe.aurora.engine;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;

/**
 * Cuts a large transaction into mini-transactions by shadow paging. It writes each block to the
 * page that the block does not use, and then one mini-transaction switches them all. So the log may
 * end anywhere, and a reader sees all or nothing. It never waits.
 */
public final class ShadowCommit {
  /** An erased page costs a fortieth of a written one. */
  private static final int ERASED_PER_WRITTEN = 16;

  private enum Stage {
    /** Erases what an interrupted commit has left. */
    CLEAN,
    /** Marks the pages that it will write as stale, in case that it is interrupted. */
    MARK,
    FILL,
    SWITCH,
    /** Erases the pages that are no longer used. */
    SWEEP
  }

  /** The blocks that a transaction has written, and the file's size after it. */
  public record Writes(BitSet blocks, IntFunction<byte[]> content, long size) {}

  private final Writes writes;
  private final int blocksAtOnce;
  private final BitSet sides;
  private final BitSet stale;
  private Superblock superblock;
  private Stage stage;
  private int filled;
  private long lsn;
  private Volume.Commit switched;

  /** The next mini-transaction, until the volume has taken it. */
  private List<Change> pending;

  private ShadowCommit(
      long lsn,
      Superblock superblock,
      BitSet sides,
      BitSet stale,
      Writes writes,
      int blocksAtOnce) {
    this.lsn = lsn;
    this.superblock = superblock;
    this.sides = sides;
    this.stale = stale;
    this.writes = writes;
    this.blocksAtOnce = blocksAtOnce;
    this.stage = stale.isEmpty() ? Stage.MARK : Stage.CLEAN;
  }

  /** Reads the maps of the state on which the writes rest. */
  public static CompletionStage<ShadowCommit> begin(
      Volume.Snapshot at, Superblock stored, Writes writes, int blocksAtOnce) {
    return readMap(at, stored, stored::sideMap)
        .thenCombine(
            readMap(at, stored, stored::staleMap),
            (sides, stale) ->
                new ShadowCommit(at.lsn(), stored, sides, stale, writes, blocksAtOnce));
  }

  private static CompletionStage<BitSet> readMap(
      Volume.Snapshot at, Superblock stored, LongUnaryOperator page) {
    int pages = (int) Superblock.maps(stored.mapped());
    CompletionStage<ByteBuffer> all =
        CompletableFuture.completedFuture(ByteBuffer.allocate(pages * PAGE_BYTES));
    for (int i = 0; i < pages; i++) {
      all = all.thenCombine(at.read(page.applyAsLong(i)), ByteBuffer::put);
    }
    return all.thenApply(bytes -> BitSet.valueOf(bytes.flip()));
  }

  /** Whether no mini-transaction is left. */
  public boolean isDone() {
    return stage == Stage.SWEEP && pending == null && stale.isEmpty();
  }

  /** The mini-transaction with which the transaction takes effect, once it is in the log. */
  public Optional<Volume.Commit> switched() {
    return Optional.ofNullable(switched);
  }

  /** Whether the next step takes more space. Then it may be {@linkplain #abandon abandoned}. */
  public boolean needsSpace() {
    return pending == null && (stage == Stage.MARK || stage == Stage.FILL);
  }

  /** Gives the transaction up. The remaining steps erase what it has written. */
  public void abandon() {
    stage = Stage.SWEEP;
  }

  /** Appends the next mini-transaction. If the volume refuses it, the call may be repeated. */
  public Volume.Commit step(Volume.Transaction transaction) {
    try (transaction) {
      if (transaction.lsn() != lsn) {
        throw new VolumeException(
            VolumeException.Reason.CONFLICT, "the writer has changed during a large commit");
      }
      pending = pending == null ? changes() : pending;
      Volume.Commit commit = transaction.commit(pending);
      pending = null;
      lsn = commit.lsn();
      switched = stage == Stage.SWITCH ? commit : switched;
      stage = nextStage();
      return commit;
    }
  }

  private Stage nextStage() {
    return switch (stage) {
      case CLEAN -> stale.isEmpty() ? Stage.MARK : Stage.CLEAN;
      case MARK, FILL -> filled < writes.blocks().length() ? Stage.FILL : Stage.SWITCH;
      case SWITCH, SWEEP -> Stage.SWEEP;
    };
  }

  private List<Change> changes() {
    return switch (stage) {
      case CLEAN, SWEEP -> sweep();
      case MARK -> mark();
      case FILL -> fill();
      case SWITCH -> switchSides();
    };
  }

  private List<Change> mark() {
    stale.or(writes.blocks());
    return staleChanges(writes.blocks());
  }

  private List<Change> fill() {
    List<Change> changes = new ArrayList<>();
    while (changes.size() < blocksAtOnce && filled < writes.blocks().length()) {
      int block = writes.blocks().nextSetBit(filled);
      changes.add(Change.replace(otherPage(block), writes.content().apply(block)));
      filled = block + 1;
    }
    return changes;
  }

  /** Blocks that are cut off move too, to their empty pages, so that the sweep frees them. */
  private List<Change> switchSides() {
    int before = Math.toIntExact(Superblock.blocks(superblock.size()));
    BitSet moved = (BitSet) writes.blocks().clone();
    moved.set((int) Math.min(before, Superblock.blocks(writes.size())), before);
    sides.xor(moved);
    stale.clear();
    stale.or(moved.get(0, before));
    superblock = superblock.withSize(writes.size());
    List<Change> changes = staleChanges(moved);
    changes.addAll(mapChanges(sides, moved, superblock::sideMap));
    return changes;
  }

  private List<Change> sweep() {
    BitSet erased = new BitSet();
    stale.stream().limit((long) blocksAtOnce * ERASED_PER_WRITTEN).forEach(erased::set);
    stale.andNot(erased);
    List<Change> changes = staleChanges(erased);
    erased.stream().forEach(block -> changes.add(Change.erase(otherPage(block))));
    return changes;
  }

  private long otherPage(int block) {
    return superblock.page(block, !sides.get(block));
  }

  private List<Change> staleChanges(BitSet touched) {
    superblock =
        superblock.withMaps(Math.max(superblock.mapped(), touched.length()), stale.cardinality());
    List<Change> changes = mapChanges(stale, touched, superblock::staleMap);
    changes.add(Change.replace(Superblock.PAGE, superblock.toPage()));
    return changes;
  }

  private static List<Change> mapChanges(BitSet map, BitSet touched, LongUnaryOperator page) {
    List<Change> changes = new ArrayList<>();
    for (int block = touched.nextSetBit(0); block >= 0; ) {
      int index = block / Superblock.BLOCKS_PER_MAP;
      int end = (index + 1) * Superblock.BLOCKS_PER_MAP;
      byte[] bits = map.get(end - Superblock.BLOCKS_PER_MAP, end).toByteArray();
      changes.add(Change.replace(page.applyAsLong(index), Arrays.copyOf(bits, PAGE_BYTES)));
      block = touched.nextSetBit(end);
    }
    return changes;
  }
}
