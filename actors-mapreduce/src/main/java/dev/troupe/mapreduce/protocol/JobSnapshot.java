package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;
import java.util.SortedMap;

/**
 * A coordinator's state, as it is saved: 8 bytes for a map task.
 *
 * @param lost finished map tasks whose output is gone
 * @param reduces the numbers of those that are done
 * @param counters sums over all tasks
 */
public record JobSnapshot(
    String job,
    int incarnations,
    List<MapsOn> maps,
    List<MapsOn> lost,
    List<Integer> reduces,
    SortedMap<String, Long> counters,
    List<TaskTrouble> troubles,
    int failures,
    MapReduceEvent.JobFinished end)
    implements KryoMessage {

  /** The map tasks that one worker has finished, each with the attempt that did. */
  public record MapsOn(Address worker, int[] maps, int[] attempts) implements KryoMessage {}
}
