package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.task.AttemptScoped;

/**
 * Gives the sorted pairs of a partition to the reducer's program. An empty partition starts none,
 * because Hadoop drops what a reducer prints for no input.
 */
final class ProgramReducer implements Reducer<byte[], byte[], byte[], Nothing>, AttemptScoped {
  private WorkFolder folder;
  private KeyOrder order;
  private byte[] separator;
  private Program program;

  @Override
  public void open(Scope scope) {
    folder = new WorkFolder(scope);
    order = new KeyOrder(folder.settings());
    separator = folder.settings().reducerInputSeparator();
  }

  @Override
  public void reduce(byte[] encoded, Iterable<byte[]> values, Context<byte[], Nothing> context)
      throws InterruptedException {
    if (program == null) {
      StreamSettings settings = folder.settings();
      LineSplitter.Receiver output =
          new OutputLines(settings, context).of(settings.reducerOutput());
      program = new Program(StreamingJob.REDUCER, folder, context, output);
    }
    byte[] key = order.decode(encoded);
    for (byte[] value : values) {
      program.write(key);
      program.write(separator);
      program.write(value);
      program.endLine();
    }
  }

  @Override
  public void end(Context<byte[], Nothing> context) throws InterruptedException {
    if (program != null) {
      program.finish();
    }
  }

  @Override
  public void close() {
    if (program != null) {
      program.close();
    }
    folder.close();
  }
}
