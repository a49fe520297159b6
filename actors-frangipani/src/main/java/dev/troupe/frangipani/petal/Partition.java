package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/**
 * The servers of a part of the disk, each named by its disk.
 *
 * @param replicas have every acknowledged write
 * @param joining get new writes, and catch up on the old ones
 * @param targets where the partition belongs
 */
@InternalApi
public record Partition(List<Long> replicas, List<Long> joining, List<Long> targets)
    implements KryoMessage {
  public Partition joinedOnlyBy(Predicate<Long> able) {
    return new Partition(replicas, joining.stream().filter(able).toList(), targets);
  }
}
