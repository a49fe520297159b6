package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.protocol.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputPart;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Tracks the map output that a reduce task has fetched, and its place on the disk. Several nodes
 * may offer the output of one map task, if that has run again; the first that is whole counts.
 */
final class ReduceInput {

  private static final int NONE = -1;

  /** A partition of which a node has sent the first bytes. */
  private record Begun(int map, int attempt, long base, long received) {

    boolean goesOnWith(OutputPart part) {
      return map == part.map() && attempt == part.attempt() && received == part.offset();
    }
  }

  private final Path file;
  private final int[] attempts;
  private final int firstAttempt;
  private final List<Segment> segments = new ArrayList<>();
  private final Map<String, Begun> begun = new HashMap<>();
  private Set<MissingOutput> damaged = Set.of();
  private int whole;
  private long end;

  /**
   * @param firstAttempt the output of attempts with lower numbers is not taken
   * @param file takes all that comes from other nodes
   */
  ReduceInput(int maps, int firstAttempt, Path file) {
    this.firstAttempt = firstAttempt;
    this.file = file;
    this.attempts = new int[maps];
    Arrays.fill(attempts, NONE);
  }

  /** These are not taken from now on. */
  void refuse(List<MissingOutput> outputs) {
    damaged = Set.copyOf(outputs);
  }

  boolean needs(OutputPart part) {
    return part.map() < attempts.length
        && attempts[part.map()] == NONE
        && part.attempt() >= firstAttempt
        && !damaged.contains(new MissingOutput(part.map(), part.attempt(), true));
  }

  /** Takes a partition that stays where it is, in a file of this machine. */
  void takeInPlace(OutputPart part, Path output) {
    if (needs(part)) {
      add(part, output, part.start());
    }
  }

  /** The name for a link to the file that has this part. */
  Path link(OutputPart part) {
    return file.resolveSibling("output-" + part.map() + "-" + part.attempt());
  }

  /** Takes bytes that a node has sent, and tells where in the file they belong, if anywhere. */
  OptionalLong take(String node, OutputPart part) {
    Begun before = begun.remove(node);
    boolean goesOn = before != null && before.goesOnWith(part);
    if (!needs(part) || (part.offset() > 0 && !goesOn)) {
      return OptionalLong.empty();
    }
    long base = goesOn ? before.base() : end;
    end += goesOn ? 0 : part.length();
    long received = part.offset() + part.bytes();
    if (received == part.length()) {
      add(part, file, base);
    } else {
      begun.put(node, new Begun(part.map(), part.attempt(), base, received));
    }
    return OptionalLong.of(base + part.offset());
  }

  private void add(OutputPart part, Path in, long offset) {
    attempts[part.map()] = part.attempt();
    whole++;
    if (part.length() > 0) {
      segments.add(new Segment(part.map(), in, offset, part.length()));
    }
  }

  boolean isWhole() {
    return whole == attempts.length;
  }

  double part() {
    return isWhole() ? 1 : (double) whole / attempts.length;
  }

  /** The first map tasks whose output it lacks. */
  List<MissingOutput> missing(int max) {
    return IntStream.range(0, attempts.length)
        .filter(map -> attempts[map] == NONE)
        .limit(max)
        .mapToObj(map -> new MissingOutput(map, NONE, true))
        .toList();
  }

  /** The order of a key's values rests on that of the segments, however they have come. */
  FetchEvent.Complete complete() {
    return new FetchEvent.Complete(
        segments.stream().sorted(Comparator.comparingInt(Segment::map)).toList(), attempts);
  }
}
