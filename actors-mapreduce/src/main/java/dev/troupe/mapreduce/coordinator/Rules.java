package dev.troupe.mapreduce.coordinator;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.mapreduce.MapReduceSettings.Patience;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** A coordinator's decisions (§3), as pure functions. */
final class Rules {

  private static final int ASKED_AFTER_TAKEOVER = 2;

  /** The nine pauses take over eight minutes, which is far more than a master needs. */
  private static final int MAX_ASKED = 10;

  private static final long TINY_INPUT_BYTES = 64 << 10;

  /** Reduce tasks that take longer than this are worth further JVMs. */
  private static final Duration WITHOUT_NEW_JVMS = Duration.ofSeconds(2);

  /** A worker that can run so many attempts more. */
  record Free(Address worker, String rack, int slots) {}

  /** A task, by its number, and the worker that runs it. */
  record Assignment(int task, Address worker) {}

  /** How near a worker is to a task's input (§3.4). */
  private enum Nearness {
    NODE,
    RACK,
    ANYWHERE
  }

  private Rules() {}

  /**
   * Whether reduce tasks pass over workers that would have to start a JVM. The JVM of a tiny job's
   * only map task runs them all in less time than that takes.
   *
   * @param reducing how long ago the first one could be given out
   */
  static boolean sparesColdWorkers(List<Split> splits, Duration reducing) {
    return splits.size() == 1
        && !FileList.isList(splits.get(0))
        && splits.get(0).length() <= TINY_INPUT_BYTES
        && reducing.compareTo(WITHOUT_NEW_JVMS) < 0;
  }

  /**
   * Who runs what: as many tasks as possible on nodes that hold their input, then on the same rack,
   * then anywhere (§3.4). Workers take turns, so that none gets all.
   *
   * @param waiting loses the tasks that are given out
   * @param racks of nodes by name; null for one that has no worker
   * @param avoid for each task, the nodes that do not get it
   */
  static List<Assignment> assign(
      WaitingTasks waiting,
      List<Free> workers,
      UnaryOperator<String> racks,
      IntFunction<Set<String>> avoid) {
    int[] slots = workers.stream().mapToInt(Free::slots).toArray();
    List<Assignment> assigned = new ArrayList<>();
    for (Nearness wanted : Nearness.values()) {
      boolean more = true;
      while (more) {
        more = false;
        for (int i = 0; i < slots.length && waiting.size() > 0; i++) {
          Free worker = workers.get(i);
          OptionalInt task =
              slots[i] > 0 ? first(waiting, wanted, worker, racks, avoid) : OptionalInt.empty();
          if (task.isPresent()) {
            waiting.remove(task.getAsInt());
            assigned.add(new Assignment(task.getAsInt(), worker.worker()));
            slots[i]--;
            more = true;
          }
        }
      }
    }
    return assigned;
  }

  private static OptionalInt first(
      WaitingTasks waiting,
      Nearness wanted,
      Free worker,
      UnaryOperator<String> racks,
      IntFunction<Set<String>> avoid) {
    String node = worker.worker().node();
    IntPredicate allowed = task -> !avoid.apply(task).contains(node);
    return switch (wanted) {
      case NODE -> waiting.firstOn(node, allowed);
      case RACK -> waiting.firstOnAny(other -> worker.rack().equals(racks.apply(other)), allowed);
      case ANYWHERE -> waiting.first(allowed);
    };
  }

  /**
   * The nodes that hold the larger part of a split; none if nobody knows.
   *
   * @param chunks of its file, in their order
   */
  static List<String> near(Split split, List<FileChunk> chunks) {
    FileChunk start = new FileChunk(0, split.start(), 0, List.of());
    int found =
        Collections.binarySearch(chunks, start, Comparator.comparingLong(FileChunk::offset));
    int first = found >= 0 ? found : Math.max(0, -found - 2);
    return chunks.subList(first, chunks.size()).stream()
        .takeWhile(chunk -> chunk.offset() < split.end())
        .max(Comparator.comparingLong(chunk -> common(split, chunk)))
        .map(FileChunk::nodes)
        .orElse(List.of());
  }

  /**
   * After how long a coordinator asks again where the input is, if at all. A master of GFS that has
   * just taken over learns the places from its chunkservers one by one (GFS §2.6.2), and it mostly
   * takes over together with the coordinator.
   *
   * @param asked how often it has asked
   * @param whole whether the last answer has named a node for each chunk
   */
  static Optional<Duration> locateAgain(int asked, boolean whole, boolean tookOver) {
    boolean doubtful = !whole || (tookOver && asked <= ASKED_AFTER_TAKEOVER);
    return doubtful && asked < MAX_ASKED
        ? Optional.of(Duration.ofSeconds(1L << (asked - 1)))
        : Optional.empty();
  }

  private static long common(Split split, FileChunk chunk) {
    return Math.min(split.end(), chunk.offset() + chunk.length())
        - Math.max(split.start(), chunk.offset());
  }

  /**
   * Whether a task is run a second time while its attempt goes on (§3.6).
   *
   * @param runningNanos since when the attempt has run
   * @param stillNanos since when it has shown no progress
   * @param medianNanos how long tasks of its phase take that are done; 0 if none is
   * @param nearEnd whether no other task waits for a worker
   */
  static boolean wantsAnother(
      Patience timeout, long runningNanos, long stillNanos, long medianNanos, boolean nearEnd) {
    if (stillNanos >= timeout.stallTimeout().toNanos()) {
      return true;
    }
    if (medianNanos == 0 || runningNanos < timeout.slowLeast().toNanos()) {
      return false;
    }
    double factor = nearEnd ? timeout.backupFactor() : timeout.slowFactor();
    return runningNanos >= factor * medianNanos;
  }

  /**
   * Whether one such fault ends the job. While a task runs twice, a quota counts its output twice,
   * so a refusal does not show that the job's output is too large.
   */
  static boolean endsJob(Fault fault, BooleanSupplier hasBackups) {
    boolean overQuota =
        fault.text().contains(RefusalTexts.BYTE_QUOTA)
            || fault.text().contains(RefusalTexts.FILE_QUOTA);
    return fault.kind().isLasting() && !(overQuota && hasBackups.getAsBoolean());
  }

  /** The middle one of the sorted values; 0 if there is none. */
  static long median(Collection<Long> values) {
    List<Long> sorted = values.stream().sorted().toList();
    return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
  }
}
