package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.type.Codec;

/** Writes emitted pairs to a file of the output. */
public interface PairWriter<K, V> extends AutoCloseable {

  void write(K key, V value);

  /** Completes the file; only then {@link #length()} is that of the file. */
  @Override
  void close();

  /** Bytes so far. */
  long length();

  /**
   * A writer of the kind that the job asks for, packed as it asks. {@link #length()} counts the
   * bytes before packing.
   */
  static <K, V> PairWriter<K, V> of(
      JobSpec job, Target target, Codec<K> keys, Codec<V> values, int maxRecord) {
    OutputFile out = new OutputFile(target, OutputPacking.of(job));
    boolean raw = TextWriter.isRaw(job);
    return switch (job.output()) {
      case TEXT -> new TextWriter<>(out, keys, values, maxRecord, raw);
      case PAIRS -> new PagesWriter<>(out, keys, values, maxRecord);
      case PARQUET, CSV, JSON_LINES, DELTA ->
          throw new IllegalArgumentException(
              "only a job that JobBuilder has described writes " + job.output());
    };
  }
}
