package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.BadValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The counters by which a commit reports the table's new version and its changed columns. */
@InternalApi
public final class CommitNotes {
  /** The counter with the version that the run has committed to a table with a log. */
  public static final String VERSION = "version of the table";

  private static final String CHANGE = "the table has changed: ";
  private static final int MOST_CHANGES = 20;
  private static final int LONGEST = 160;

  private CommitNotes() {}

  /** For a run that has replaced a whole table, with the columns that name its folders. */
  public static Map<String, Long> changes(TableShape before, TableShape after) {
    List<String> changes = new ArrayList<>();
    if (!before.partitionedBy().equals(after.partitionedBy())) {
      changes.add(
          "it had %s, and has %s"
              .formatted(
                  FitRules.folders(before.partitionedBy()),
                  FitRules.folders(after.partitionedBy())));
    }
    for (ColumnChange change : ColumnChange.between(before.columns(), after.columns())) {
      if (change.before() == null || change.after() == null) {
        changes.add(
            "the column " + change.path() + (change.after() == null ? " is gone" : " is new"));
      } else if (!change.before().isPlaceholder()) {
        changes.add(
            "the column %s was %s, and is %s"
                .formatted(
                    change.path(),
                    ColumnChange.type(change.before()),
                    ColumnChange.type(change.after())));
      }
    }
    return counters(changes);
  }

  static Map<String, Long> changes(Layout before, Layout after) {
    if (!before.format().equals(after.format())) {
      return counters(List.of("it was %s, and is %s".formatted(before.format(), after.format())));
    }
    // Not all files tell the columns of their folders.
    List<String> folders =
        Stream.of(before, after)
            .flatMap(
                layout ->
                    layout.folders().stream().filter(name -> layout.kindOfFolder(name).isEmpty()))
            .toList();
    boolean known = before.columns().isPresent() && after.columns().isPresent();
    Function<Layout, TableShape> shape =
        layout ->
            new TableShape(
                layout.columns().orElse(List.of()).stream()
                    .filter(one -> known && !folders.contains(one.name()))
                    .toList(),
                layout.folders());
    return changes(shape.apply(before), shape.apply(after));
  }

  private static Map<String, Long> counters(List<String> changes) {
    Map<String, Long> counters = new TreeMap<>();
    changes.stream()
        .limit(MOST_CHANGES)
        .forEach(one -> counters.put(CHANGE + BadValue.shortened(one, LONGEST), 1L));
    if (changes.size() > MOST_CHANGES) {
      counters.put(
          CHANGE + "there are %s more changes".formatted(changes.size() - MOST_CHANGES), 1L);
    }
    return counters;
  }

  /** Whether the counter's name is a warning of a change. */
  public static boolean isChange(String counter) {
    return counter.startsWith(CHANGE);
  }

  /** A run's status with the notes of its commit. */
  public static JobStatus addedTo(JobStatus status, Map<String, Long> notes) {
    SortedMap<String, Long> counters = new TreeMap<>(status.counters());
    counters.putAll(notes);
    return status.withCounters(counters);
  }
}
