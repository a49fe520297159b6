package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import java.util.List;
import java.util.SortedMap;

/**
 * How one attempt stands at its worker.
 *
 * @param part how much of its work is behind it, from 0 to 1
 * @param steps grows with everything that it does; as long as it stands still, so does the attempt
 * @param lengths always empty
 * @param counters of a task that is ready
 * @param fault of one that has failed; null otherwise
 * @param missing of a reduce task: map tasks whose output it cannot get. Of one that has failed on
 *     damaged output: the attempt that had made it
 * @param fetches whether it is a reduce task that lacks some input, and so needs no slot yet
 * @param known of one that fetches: the last version of {@link MapReduceMessage.OutputsAt} that it
 *     has got
 */
@Growing
public record AttemptReport(
    AttemptId id,
    AttemptState state,
    double part,
    long steps,
    long[] lengths,
    SortedMap<String, Long> counters,
    Fault fault,
    List<MissingOutput> missing,
    boolean fetches,
    long known)
    implements KryoMessage {

  /** A worker's report must fit into one message. */
  public static final int MAX_MISSING = 256;

  /**
   * Output of a map task that a reduce task needs and does not get.
   *
   * @param map number of the map task
   * @param attempt whose output it has looked for; -1 if any would do
   * @param gone whether the node has said that it is not there; else there was no answer
   */
  public record MissingOutput(int map, int attempt, boolean gone) implements KryoMessage {}
}
