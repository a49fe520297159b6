package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes pairs in any order and leaves one sorted run: in memory as long as they fit, else by way of
 * several runs on the disk.
 */
public final class PairSorter {

  /** The counts may take one part in so many of the memory. */
  private static final int COUNTS_SHARE = 3;

  private final SortSettings settings;
  private final Combiner combiner;
  private final List<Run> runs = new ArrayList<>();
  private final PairBatch batch = new PairBatch();
  private final KeyPartition byHash;
  private final RepeatCounts counts;
  private PairBuffer buffer;
  private long spilledBytes;

  /** The combiner is null if the job has none. */
  public PairSorter(SortSettings settings, Combiner combiner) {
    this.settings = settings;
    this.combiner = combiner;
    byHash = hash -> KeyHash.partition(hash, settings.partitions());
    counts =
        new RepeatCounts(
            settings.bufferBytes() / COUNTS_SHARE,
            new RepeatCombiner(combiner, this::addByHash, this::addByHash));
    buffer = newBuffer();
  }

  /** Decides about the partition of the key that is being added. */
  public interface KeyPartition {
    int of(int hash);
  }

  /**
   * Takes a pair whose partition is {@code hash(key) mod R}. Use one kind of add for a task.
   *
   * @return whether the pair was only counted; {@link #addWithSameValue} may then be called for
   *     this value
   */
  public boolean add(ByteSink key, ByteSink value) {
    if (combiner != null && counts.add(key, value)) {
      return true;
    }
    addByHash(key, value);
    return false;
  }

  /** A shorter way for a key whose bytes are its UTF-8. False if the pair is not taken. */
  public boolean addWithSameValue(String key) {
    return counts.addAscii(key);
  }

  private void addByHash(ByteSink key, ByteSink value) {
    add(key, value, byHash);
  }

  /** Takes a pair, of which it copies the bytes. */
  public void add(ByteSink key, ByteSink value, KeyPartition partition) {
    int hash = KeyHash.of(key.array(), key.length());
    addHashed(key, value, hash, partition.of(hash));
  }

  /** The same if the partition needs no hash, which is then made only for a combiner. */
  public void addTo(int partition, ByteSink key, ByteSink value) {
    if (combiner == null) {
      store(key, value, 0, partition);
    } else {
      addHashed(key, value, KeyHash.of(key.array(), key.length()), partition);
    }
  }

  private void addHashed(ByteSink key, ByteSink value, int hash, int chosen) {
    if (combiner != null && PairBatch.takes(key, value)) {
      batch.add(key, value, hash, chosen);
      if (batch.isFull()) {
        storeBatch();
      }
    } else {
      storeBatch();
      store(key, value, hash, chosen);
    }
  }

  private void storeBatch() {
    buffer.prefetch(batch);
    for (int i = 0; i < batch.size(); i++) {
      store(batch.key(i), batch.value(i), batch.hash(i), batch.partition(i));
    }
    batch.clear();
  }

  private void store(ByteSink key, ByteSink value, int hash, int partition) {
    while (!buffer.add(key, value, hash, partition)) {
      spill();
      buffer = newBuffer();
    }
  }

  private void storeLast(ByteSink key, ByteSink value) {
    if (batch.size() > 0) {
      storeBatch(); // it may have earlier values of this key
    }
    int hash = KeyHash.of(key.array(), key.length());
    while (!buffer.addLast(key, value, hash, byHash.of(hash))) {
      spill();
      buffer = newBuffer();
    }
  }

  private PairBuffer newBuffer() {
    return combiner == null
        ? new PlainBuffer(settings)
        : new CombiningBuffer(settings, combiner, this::space);
  }

  private int space() {
    int all = settings.bufferBytes();
    return counts.isCounting() ? all - all / COUNTS_SHARE : all;
  }

  private void spill() {
    Run run = write(settings.folder().resolve("spill-" + runs.size()));
    runs.add(run);
    spilledBytes += run.length();
  }

  private Run write(Path file) {
    try (RunWriter out = new RunWriter(file, settings.deflate())) {
      buffer.writeTo(out);
      buffer = null;
      out.skipTo(settings.partitions());
      return out.run();
    }
  }

  /** Writes all pairs to this file, sorted by partition and key. */
  public Run finish(Path output) {
    counts.end(new RepeatCombiner(combiner, this::addByHash, this::storeLast));
    storeBatch();
    if (runs.isEmpty()) {
      return write(output);
    }
    spill();
    return new RunMerger(settings, combiner).merge(runs, output);
  }

  /** How many pairs were only counted; known after {@link #finish}. */
  public long countedPairs() {
    return counts.pairs();
  }

  /** The size of their keys and values. */
  public long countedBytes() {
    return counts.bytes();
  }

  /** How much was written to the disk to be read again. */
  public long spilledBytes() {
    return spilledBytes;
  }
}
