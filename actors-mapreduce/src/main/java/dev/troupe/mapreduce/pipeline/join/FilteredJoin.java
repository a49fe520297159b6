package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.function.Consumer;

/**
 * An inner {@link BucketJoin} that sends only the left rows which may have a partner. The right
 * rows are all sent: their number decides a bucket's portions, and so the order of the result.
 *
 * @param gathered the number under which the output of the {@link KeyGathering} is known
 */
public record FilteredJoin(BucketJoin plain, int gathered) implements Shuffle {

  /** The counter of the left rows that were not sent. */
  public static final String DROPPED = "rows dropped before a join";

  @Override
  public Sink sender(int table, Task task) {
    KeyFilter filter = KeyFilter.read(pieces -> task.broadcast(gathered, pieces)).orElse(null);
    return new BucketSender(plain.join(), table, filter, task::emit, task);
  }

  @Override
  public Relay relay(Task task) {
    return (key, value) -> {
      if (!KeyGathering.isOfFilter(key)) {
        task.emit(key, value);
      }
    };
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return plain.receiver(next, task);
  }

  @Override
  public Site site() {
    return plain.site();
  }

  @Override
  public Partitioning partitioning() {
    return plain.partitioning();
  }

  @Override
  public String describe() {
    return plain.describe();
  }
}
