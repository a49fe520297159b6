package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.function.Consumer;

/**
 * The shuffle of a join. The map side appends each row to a block of its key's bucket, so the
 * engine sorts only blocks. Neither the number of buckets nor any limit follows the heap, so the
 * rows come out in the same order in every run.
 */
public record BucketJoin(JoinSpec join) implements Shuffle {
  /** The parameter with the number of buckets, which all stages of a pipeline share. */
  public static final String BUCKETS = "job.stage.buckets";

  /** Throws the user's mistake if the left rows cannot become bytes. */
  public static Shuffle of(JoinSpec join) {
    join.left().rows().checked(join.site(), "the left table's rows");
    return new BucketJoin(join);
  }

  @Override
  public Partitioning partitioning() {
    return Partitioning.BUCKET;
  }

  @Override
  public Site site() {
    return join.site();
  }

  @Override
  public String describe() {
    return join.kind().method + " at " + join.site();
  }

  @Override
  public Sink sender(int table, Task task) {
    return new BucketSender(join, table, null, task::emit, task);
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return new BucketReceiver(join, next, task);
  }
}
