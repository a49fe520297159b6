package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.task.batch.Sieve;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A mapper of which one object serves all files of a task: it begins before the first, and ends
 * after the last. A pipeline's stage so loads its plan and its broadcast tables only once. The keys
 * of a table's rows are null, as it has no use for them.
 */
@InternalApi
public interface WholeTaskMapper<K1, V1, K2, V2> extends Mapper<K1, V1, K2, V2> {

  /** Once it has begun: takes away rows that it need not see as records. */
  default Optional<Sieve> sieve() {
    return Optional.empty();
  }
}
