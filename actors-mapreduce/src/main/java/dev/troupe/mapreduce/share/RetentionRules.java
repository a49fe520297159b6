package dev.troupe.mapreduce.share;

import dev.troupe.mapreduce.owner.JobOwner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Decides what is forgotten when the records of ended jobs have outgrown their space. */
public final class RetentionRules {

  private static final class Owned<T> {
    final Deque<T> records = new ArrayDeque<>();
    long size;
  }

  private RetentionRules() {}

  /**
   * The records that must go for the rest to fit: each time the oldest of the user who has most.
   * All administrators count as one.
   *
   * @param job gives the id of a record's job
   */
  public static <T> List<T> surplus(
      Collection<T> oldestFirst, Function<T, String> job, ToLongFunction<T> size, long space) {
    long total = oldestFirst.stream().mapToLong(size).sum();
    if (total <= space) {
      return List.of();
    }
    Map<Optional<String>, Owned<T>> byOwner = new LinkedHashMap<>();
    for (T one : oldestFirst) {
      Owned<T> owned = byOwner.computeIfAbsent(JobOwner.of(job.apply(one)), any -> new Owned<>());
      owned.records.add(one);
      owned.size += size.applyAsLong(one);
    }
    List<T> surplus = new ArrayList<>();
    while (total > Math.max(0, space)) {
      Owned<T> largest = Collections.max(byOwner.values(), Comparator.comparingLong(it -> it.size));
      T oldest = largest.records.remove();
      largest.size -= size.applyAsLong(oldest);
      total -= size.applyAsLong(oldest);
      surplus.add(oldest);
    }
    return surplus;
  }
}
