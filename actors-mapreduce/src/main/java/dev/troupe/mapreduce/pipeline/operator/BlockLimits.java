package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Decides when a block of rows is sent. The engine takes a block for one value, so it must stay
 * within {@code record.max-bytes} whenever each of its rows does.
 *
 * @param header how many bytes begin each block
 * @param full the length at which it is sent
 * @param most the longest value
 */
public record BlockLimits(int header, int full, int most) {

  /** Blocks of about this size. */
  public static BlockLimits of(int header, int size, Task task) {
    int most = InputParameters.maxRecord(task.parameters());
    return new BlockLimits(header, Math.min(size, most), most);
  }

  /** An empty buffer, which has space for one more row until it is full. */
  public ByteSink newSink() {
    return new ByteSink(full + most);
  }

  /** Sends a full block, whose last row begins at this offset, and empties it. */
  public void send(ByteSink block, int last, Consumer<byte[]> out) {
    if (block.length() > most && last > header) {
      out.accept(Arrays.copyOf(block.array(), last));
      System.arraycopy(block.array(), last, block.array(), header, block.length() - last);
      block.cutTo(header + block.length() - last);
    }
    out.accept(block.toBytes());
    block.cutTo(header);
  }
}
