package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Lines;
import dev.troupe.mapreduce.task.sort.PairSorter;
import dev.troupe.mapreduce.task.sort.Run;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.function.IntSupplier;

/** What a mapper emits, on its way into the sorter. */
final class MapOutput implements MapSink {

  private final Codec<Object> keys;
  private final Codec<Object> values;
  private final ByteSink keyBytes;
  private final ByteSink valueBytes;
  private final int partitions;
  private final Partitioner<Object> partitioner;

  /** Null if the key's hash decides. */
  private final IntSupplier partition;

  private final CombinerCalls combiner;
  private final PairSorter sorter;
  private final MapTask task;
  private final Tally tally;
  private Object key;

  /** The number that the sorter counts pairs of; null if there is none. */
  private Object counted;

  private Throwable broken;

  /** Without the pairs that the sorter counts, which it adds up in one step for each key. */
  private long records;

  private long bytes;

  MapOutput(
      MapTask task,
      JobClasses classes,
      EngineSettings settings,
      Parameters parameters,
      Tally tally,
      TaskStatus status)
      throws Exception {
    this.task = task;
    this.tally = tally;
    int maxRecord = InputParameters.maxRecord(parameters);
    keys = classes.keys();
    values = classes.values();
    keyBytes = new ByteSink(maxRecord);
    valueBytes = new ByteSink(maxRecord);
    partitions = task.job().reducers();
    partitioner = classes.partitioner().orElse(null);
    if (partitioner instanceof RangePartitioner<?> ranges) {
      partition = () -> ranges.partitionOfBytes(keyBytes, partitions);
    } else {
      partition = partitioner == null ? null : this::byPartitioner;
    }
    if (partitioner != null) {
      partitioner.begin(parameters);
    }
    combiner =
        classes
            .combiner()
            .map(
                own ->
                    new CombinerCalls(
                        own, classes, parameters, task.folder(), tally, status, maxRecord))
            .orElse(null);
    if (combiner != null) {
      combiner.begin();
    }
    sorter =
        new PairSorter(
            new SortSettings(
                task.folder(),
                partitions,
                classes.sortBytes(settings),
                settings.mergeFanIn(),
                settings.deflate(),
                read -> status.alive()),
            combiner);
  }

  @Override
  public void emit(Object newKey, Object value) {
    if (!(value == counted && newKey instanceof String text && count(text))) {
      emitAsBytes(newKey, value);
    }
  }

  private boolean count(String text) {
    try {
      return sorter.addWithSameValue(text);
    } catch (RuntimeException | Error e) {
      lost(e);
      throw e;
    }
  }

  private void emitAsBytes(Object newKey, Object value) {
    keyBytes.clear();
    keys.write(newKey, keyBytes);
    valueBytes.clear();
    values.write(value, valueBytes);
    key = newKey;
    // Only for a value that cannot change does the same object mean the same bytes.
    if (add() && newKey instanceof String && (value instanceof Long || value instanceof Integer)) {
      counted = value;
    }
  }

  /** Whether {@link #emitLine} may be called: the job's own partitioner would need the key. */
  boolean takesLines() {
    return partitioner == null || partitioner instanceof RangePartitioner;
  }

  /** The same as emitting the line with {@code Nothing}, without making a {@code String} of it. */
  void emitLine(Lines line) {
    keyBytes.clear();
    keyBytes.put(line.array(), line.offset(), line.length());
    valueBytes.clear();
    add();
  }

  /** Whether the sorter counts pairs with this value. */
  private boolean add() {
    boolean counts = false;
    try {
      if (partition == null) {
        counts = sorter.add(keyBytes, valueBytes);
      } else {
        sorter.addTo(partition.getAsInt(), keyBytes, valueBytes);
      }
    } catch (RuntimeException | Error e) {
      lost(e);
      throw e;
    }
    if (!counts) {
      records++;
      bytes += keyBytes.length() + valueBytes.length();
    }
    return counts;
  }

  /**
   * Pairs may be lost by now, and a mapper may catch what it likes. Later failures only follow from
   * the first.
   */
  private void lost(Throwable failure) {
    if (broken == null) {
      broken = failure;
    }
  }

  @Override
  public void check() {
    if (broken instanceof Error error) {
      throw error;
    } else if (broken instanceof RuntimeException failure) {
      throw failure;
    }
  }

  private int byPartitioner() {
    int chosen = partitioner.partition(key, partitions);
    if (chosen < 0 || chosen >= partitions) {
      throw new IllegalArgumentException(
          "%s puts the key %s into partition %s of %s"
              .formatted(partitioner.getClass().getName(), key, chosen, partitions));
    }
    return chosen;
  }

  @Override
  public Run finish() {
    check();
    Run run = sorter.finish(task.folder().resolve("map-output"));
    tally.add(Counters.MAP_OUTPUT_RECORDS, records + sorter.countedPairs());
    tally.add(Counters.MAP_OUTPUT_BYTES, bytes + sorter.countedBytes());
    tally.add(Counters.SPILLED_BYTES, sorter.spilledBytes());
    if (combiner != null) {
      combiner.count();
    }
    return run;
  }
}
