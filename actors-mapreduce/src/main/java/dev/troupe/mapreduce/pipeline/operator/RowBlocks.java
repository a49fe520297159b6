package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.function.Consumer;

/** Packs rows into blocks for a later stage, so that the engine handles few pairs. */
public final class RowBlocks implements Sink {
  private static final int BLOCK_BYTES = 16 << 10;

  private final Codec<Object> codec;
  private final Task task;
  private final BlockLimits limits;
  private final ByteSink block;

  /** Emits blocks of such rows. */
  public RowBlocks(RowType rows, Task task) {
    this.task = task;
    codec = rows.codec();
    limits = BlockLimits.of(0, BLOCK_BYTES, task);
    block = limits.newSink();
  }

  /** Passes on the rows of each block that it is given. */
  public static Consumer<byte[]> reader(RowType rows, Consumer<Object> next, Task task) {
    Codec<Object> codec = rows.codec();
    return block -> {
      ByteSource in = new ByteSource(block);
      while (in.remaining() > 0) {
        in.next();
        next.accept(codec.readPart(in));
        task.alive();
      }
    };
  }

  @Override
  public void accept(Object row) {
    int last = block.length();
    block.put(0); // a record without components has no bytes of its own
    codec.writePart(row, block);
    if (block.length() >= limits.full()) {
      limits.send(block, last, this::emit);
    }
  }

  @Override
  public void finish() {
    if (block.length() > 0) {
      limits.send(block, 0, this::emit);
    }
  }

  private void emit(byte[] bytes) {
    task.emit(new ShuffleKey(ShuffleKey.none(), ShuffleKey.none()), bytes);
  }
}
