package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.sort.KeyHash;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * Keys that are records with the same first components are one group. A component's bytes show
 * where it ends, so the keys of a group begin with the same bytes and are sorted side by side.
 *
 * <p>A job that groups names this class as its partitioner, also if it has one of its own. A worker
 * that cannot group then fails for lack of the class, instead of reducing each key alone.
 */
@InternalApi
public final class Grouping implements Partitioner<Object> {

  /** The parameter that says how many components make a group. */
  public static final String COMPONENTS = "job.group-by";

  /** The parameter that names the job's own partitioner, if it has one. */
  public static final String PARTITIONER = "job.group-partitioner";

  private final Codec<Object> keys;
  private final List<Codec<Object>> first;
  private final ByteSink bytes;
  private final ByteSource source = new ByteSource();

  private Grouping(Codec<Object> keys, Parameters parameters) {
    long count = parameters.get(COMPONENTS, 1);
    if (count < 1 || count > keys.components().size()) {
      throw new InvalidJobException(
          "groupByFirst(%s) needs keys that are records with so many components, not %s"
              .formatted(count, keys.name()));
    }
    this.keys = keys;
    first = keys.components().subList(0, (int) count);
    bytes = new ByteSink(InputParameters.maxRecord(parameters));
  }

  /** Serves one thread; empty if the job does not group. */
  static Optional<Grouping> of(JobSpec job, Codec<Object> keys) {
    return applies(job)
        ? Optional.of(new Grouping(keys, new Parameters(job.parameters())))
        : Optional.empty();
  }

  private static boolean applies(JobSpec job) {
    return job.partitioner().filter(Grouping.class.getName()::equals).isPresent();
  }

  /** The name of the partitioner that the job's author has chosen. */
  static Optional<String> ownPartitioner(JobSpec job) {
    return applies(job)
        ? Optional.ofNullable(job.parameters().get(PARTITIONER))
        : job.partitioner();
  }

  /** How many bytes at the beginning of this key all keys of its group have. */
  int sharedBytes(ByteSink key) {
    source.set(key.array(), 0, key.length());
    for (Codec<Object> component : first) {
      component.readPart(source);
    }
    return key.length() - source.remaining();
  }

  @Override
  public int partition(Object key, int partitions) {
    bytes.clear();
    keys.write(key, bytes);
    return KeyHash.partition(KeyHash.of(bytes.array(), sharedBytes(bytes)), partitions);
  }
}
