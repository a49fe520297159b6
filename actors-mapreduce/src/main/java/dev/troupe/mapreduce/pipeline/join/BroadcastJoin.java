package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.pipeline.operator.RowBlocks;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Joins each row with a table that the task holds whole.
 *
 * @param stage has written the right table
 */
public record BroadcastJoin(JoinSpec join, int stage) implements Step {
  /** The parameter with the memory that a task's broadcast tables may take. */
  public static final String LIMIT = "job.stage.broadcast-bytes";

  /** Beside its own bytes a row takes its index, and about so many for its key. */
  private static final int ROW_BYTES = BuildTable.INDEX_BYTES + 8;

  private static final int BLOCK_BYTES = 15 << 10;

  /** The memory that a table of so many rows and bytes takes. */
  public static long memory(long rows, long bytes) {
    return bytes + rows * ROW_BYTES;
  }

  /** The user's mistake if it takes more than the limit. */
  public static InvalidJobException tooLarge(Site site, long limit) {
    return site.mistake(
        "the broadcast tables need more than %s MB, a quarter of a task's heap; leave out broadcast(), or raise -D job.heap-megabytes"
            .formatted(limit >> 20));
  }

  /** Fails the first task that has seen too many rows, before they have all been gathered. */
  public record Guard(Site site) implements Step {
    @Override
    public Consumer<Object> before(Consumer<Object> next, Task task) {
      long limit = task.parameters().get(LIMIT, Long.MAX_VALUE);
      long[] rows = {0};
      return row -> {
        if (memory(++rows[0], 0) > limit) {
          throw tooLarge(site, limit);
        }
        next.accept(row);
      };
    }

    @Override
    public String describe() {
      return "check that it is small";
    }
  }

  @Override
  public Consumer<Object> before(Consumer<Object> next, Task task) {
    ByteSink key = task.newSink();
    BuildTable table = new BuildTable(join.right().rows());
    table.load(new Entries(rightBlocks(key, task).iterator()), Long.MAX_VALUE);
    JoinSide.KeyWriter keys = join.left().keyWriter();
    BiConsumer<Object, Object> output = join.output(next);
    return left -> {
      key.clear();
      int row = keys.write(left, key) ? table.first(key.array(), 0, key.length()) : BuildTable.NONE;
      if (row == BuildTable.NONE && join.kind() == JoinKind.LEFT) {
        output.accept(left, null);
      }
      while (row != BuildTable.NONE) {
        output.accept(left, table.row(row));
        row = table.next(row, key.array(), 0, key.length());
        task.alive();
      }
    };
  }

  private List<byte[]> rightBlocks(ByteSink key, Task task) {
    JoinSide.KeyWriter keys = join.right().keyWriter();
    Codec<Object> codec = join.right().rows().codec();
    List<byte[]> blocks = new ArrayList<>();
    ByteSink block = new ByteSink(Integer.MAX_VALUE - 8); // it stays in this task
    block.put(Entries.RIGHT);
    Consumer<Object> add =
        row -> {
          key.clear();
          if (keys.write(row, key)) {
            Entries.append(key, row, codec, block);
          }
          if (block.length() >= BLOCK_BYTES) {
            blocks.add(block.toBytes());
            block.cutTo(Entries.FIRST);
          }
        };
    task.broadcast(stage, RowBlocks.reader(join.right().rows(), add, task));
    if (block.length() > Entries.FIRST) {
      blocks.add(block.toBytes());
    }
    return blocks;
  }

  @Override
  public String describe() {
    return "%s at %s, with the broadcast of stage %s"
        .formatted(join.kind().method, join.site(), stage);
  }
}
