package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The task that an operator runs in. */
public interface Task {

  /** The bytes that a task may fill with broadcast tables, or with one group's lists. */
  static long quarterOfHeap(Parameters parameters) {
    return (parameters.get("job.heap-megabytes", 256) << 20) / 4;
  }

  /** Sends a pair to the shuffle, or to the file that a later stage reads. */
  void emit(ShuffleKey key, byte[] value);

  /** Whether its job's shuffle may have {@link PairBlocks}, and it emits to that shuffle. */
  boolean sendsBlocks();

  /** Whether its job's shuffle may have them. */
  boolean receivesBlocks();

  /** The number of its job's reduce tasks. */
  int partitions();

  /** The bytes of the heap that its broadcast tables leave. No result may depend on them. */
  long memory();

  /** Adds a row to the pipeline's result. */
  void write(Object row);

  /** Shows the {@link RowBlocks} that this earlier stage has written for a broadcast. */
  void broadcast(int stage, Consumer<byte[]> blocks);

  /** A folder for files that do not outlive the attempt. */
  Path scratch();

  /** Adds to a counter of the run. */
  void count(String counter, long amount);

  /** The job's parameters. */
  Parameters parameters();

  /** Says that one more row is done: a user's function may be slow for each. */
  void alive();

  /** An empty buffer for one key or row. */
  default ByteSink newSink() {
    return new ByteSink(InputParameters.maxRecord(parameters()));
  }

  /** An empty buffer for bytes that the engine never takes for one key or value. */
  static ByteSink unboundedSink() {
    return new ByteSink(Integer.MAX_VALUE - 8);
  }
}
