package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.task.AttemptScoped;
import dev.troupe.mapreduce.task.LineMapper;
import dev.troupe.mapreduce.task.input.Lines;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/** Gives the lines of one file's split to the mapper's program. */
abstract class ProgramMapper<V>
    implements Mapper<Long, String, byte[], V>, LineMapper, AttemptScoped {
  private WorkFolder folder;
  private Program program;

  /** Null unless a line's offset precedes it. */
  private byte[] offsetSeparator;

  /** Says where the program's lines go. */
  abstract LineSplitter.Receiver output(WorkFolder folder, Context<byte[], V> context);

  @Override
  public void open(Scope scope) {
    folder = new WorkFolder(scope);
  }

  @Override
  public void begin(Context<byte[], V> context) {
    offsetSeparator = folder.settings().offsetSeparator().orElse(null);
    program = new Program(StreamingJob.MAPPER, folder, context, output(folder, context));
  }

  @Override
  public void map(Lines line) throws InterruptedException {
    if (offsetSeparator != null) {
      writeOffset(line.key());
    }
    program.write(line.array(), line.offset(), line.length());
    program.endLine();
  }

  /** For a reader that has its lines only as strings. */
  @Override
  public void map(Long offset, String line, Context<byte[], V> context)
      throws InterruptedException {
    if (offsetSeparator != null) {
      writeOffset(offset);
    }
    program.write(line.getBytes(StandardCharsets.UTF_8));
    program.endLine();
  }

  private void writeOffset(long offset) {
    program.write(Long.toString(offset).getBytes(StandardCharsets.UTF_8));
    program.write(offsetSeparator);
  }

  @Override
  public void end(Context<byte[], V> context) throws InterruptedException {
    program.finish();
  }

  @Override
  public void close() {
    if (program != null) {
      program.close();
    }
    folder.close();
  }

  /** The mapper of a map-only job. */
  static final class ToOutput extends ProgramMapper<Nothing> {
    @Override
    LineSplitter.Receiver output(WorkFolder folder, Context<byte[], Nothing> context) {
      return new OutputLines(folder.settings(), context).of(folder.settings().mapperOutput());
    }
  }

  /** The mapper of a job with reduce tasks. */
  static final class ToReducers extends ProgramMapper<byte[]> {
    private ProgramCombiner combiner;

    @Override
    LineSplitter.Receiver output(WorkFolder folder, Context<byte[], byte[]> context) {
      PairFormat format = folder.settings().mapperOutput();
      KeyOrder order = new KeyOrder(folder.settings());
      BiConsumer<byte[], byte[]> emit = (key, value) -> context.emit(order.encode(key), value);
      if (folder.settings().find(StreamingJob.COMBINER).isEmpty()) {
        return line -> format.split(line, emit);
      }
      combiner = new ProgramCombiner(folder, context, emit);
      return combiner;
    }

    @Override
    public void end(Context<byte[], byte[]> context) throws InterruptedException {
      super.end(context);
      if (combiner != null) {
        combiner.flush();
      }
    }
  }
}
