package dev.troupe.aurora.volume;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The six segments that have one part of the pages (§2.1, §2.2).
 *
 * <p>A member is replaced in three steps, while writes go on. A joiner copies the pages. It then
 * takes the member's place in write quorums. It counts in read quorums only once it is proven: the
 * writer has seen it hold each record that the old member can have acknowledged.
 */
@InternalApi
public record ProtectionGroup(int number, List<Copy> members, List<Joiner> joiners) {
  public static final int SEGMENTS = 6;
  public static final int WRITE_QUORUM = 4;
  static final int READ_QUORUM = 3;

  /**
   * Where a segment lies.
   *
   * @param disk drawn when the node's store was made, so that an emptied node is not taken for it
   */
  public record Copy(long id, String node, String zone, long disk, boolean proven) {
    public Copy asProven() {
      return new Copy(id, node, zone, disk, true);
    }
  }

  /** A segment that is to replace the member with this id. */
  public record Joiner(Copy copy, long replaces) {}

  /** Members and joiners. */
  public List<Copy> copies() {
    return Stream.concat(members.stream(), joiners.stream().map(Joiner::copy)).toList();
  }

  public List<String> nodes() {
    return copies().stream().map(Copy::node).distinct().toList();
  }

  /** Whether these segments meet every write quorum that there has been. */
  public boolean isReadQuorum(LongPredicate answered) {
    return members.stream().filter(it -> it.proven() && answered.test(it.id())).count()
        >= READ_QUORUM;
  }

  /** The highest value that so many members have reached. */
  public long reachedBy(int quorum, ToLongFunction<Copy> value) {
    long[] values = new long[SEGMENTS];
    Arrays.setAll(values, i -> value.applyAsLong(members.get(i)));
    Arrays.sort(values);
    return values[SEGMENTS - quorum];
  }

  public boolean isWriteQuorum(Predicate<Copy> takesWrites) {
    return members.stream().filter(takesWrites).count() >= WRITE_QUORUM;
  }
}
