package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.MapReduceEvent.AttemptFailed;
import dev.troupe.mapreduce.task.TaskId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has gone wrong with a task so far.
 *
 * @param failed the attempts that have failed
 * @param lastRecord the record that the last one failed on; -1 if it was none
 * @param deadly records that have ended two attempts in a row, in the order in which they did
 *     (§4.6)
 */
public record TaskTrouble(TaskId task, List<Integer> failed, long lastRecord, List<Long> deadly)
    implements KryoMessage {

  /** Each takes two attempts, of .NUMBERS_OF_A_LIFE. */
  public static final int MAX_DEADLY = 4_000;

  public static TaskTrouble none(TaskId task) {
    return new TaskTrouble(task, List.of(), -1, List.of());
  }

  public TaskTrouble and(AttemptFailed failure) {
    long record = failure.fault().record();
    boolean again = record >= 0 && record == lastRecord && deadly.size() < MAX_DEADLY;
    return new TaskTrouble(
        task,
        append(failed, failure.attempt()),
        again ? -1 : record,
        again ? append(deadly, record) : deadly);
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /** How many failures are not mended by leaving out the deadly records. */
  public int count(boolean skipBadRecords) {
    return skipBadRecords ? failed.size() - 2 * deadly.size() : failed.size();
  }

  /** Records that the next attempt leaves out. */
  public List<Long> skip(boolean skipBadRecords) {
    return skipBadRecords ? deadly.stream().sorted().toList() : List.of();
  }
}
