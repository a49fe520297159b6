package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/**
 * The counters by which a commit reports the table's new version, its changed columns, and what it
 * has {@link Replaced}.
 */
public final class CommitNotes {
  /** The counter with the version that the run has committed to a table with a log. */
  public static final String VERSION = "version of the table";

  /** Lets a conversion that replaces all rows drop columns, and change types to fit its values. */
  public static final String CHANGE_COLUMNS = "output.change-columns";

  /** The commit's parameter of a conversion that may not. */
  public static final String KEEPS_COLUMNS = "job.output.keeps-columns";

  private static final String CHANGE = "the table has changed: ";
  private static final int MAX_CHANGES = 20;
  private static final int LONGEST = 160;

  private static final String SAVED = "/notes";
  private static final int MAX_SAVED_BYTES = 1 << 20;

  private CommitNotes() {}

  /**
   * For a run that replaces a whole table, with the columns that name its folders. Throws an {@link
   * InvalidJobException} for a change that only its input has asked for.
   */
  public static Map<String, Long> changes(TableWrite write, TableShape before, TableShape after) {
    List<String> changes = new ArrayList<>();
    if (!before.partitionedBy().equals(after.partitionedBy())) {
      changes.add(
          "it had %s, and has %s"
              .formatted(
                  FitRules.folders(before.partitionedBy()),
                  FitRules.folders(after.partitionedBy())));
    }
    for (ColumnChange change : ColumnChange.between(before.columns(), after.columns())) {
      if (write.parameters().containsKey(KEEPS_COLUMNS) && change.isLoss(write.parameters())) {
        throw new InvalidJobException(
            "%s, so %s is unchanged; -D %s=true replaces it all the same"
                .formatted(change.loss(), write.table(), CHANGE_COLUMNS));
      } else if (change.before() == null || change.after() == null) {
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

  static Map<String, Long> changes(TableWrite write, Layout before, Layout after) {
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
                Stream.concat(
                        layout.columns().orElse(List.of()).stream().map(Column::name),
                        layout.folders().stream())
                    .filter(name -> known)
                    .distinct()
                    .map(
                        name ->
                            layout.columns().orElseThrow().stream()
                                .filter(one -> one.name().equals(name) && !folders.contains(name))
                                .findFirst()
                                .orElse(Column.of(name, Column.Kind.UNKNOWN)))
                    .toList(),
                layout.folders());
    return changes(write, shape.apply(before), shape.apply(after));
  }

  private static Map<String, Long> counters(List<String> changes) {
    Map<String, Long> counters = new TreeMap<>();
    changes.stream()
        .limit(MAX_CHANGES)
        .forEach(one -> counters.put(CHANGE + BadValue.shortened(one, LONGEST), 1L));
    if (changes.size() > MAX_CHANGES) {
      counters.put(
          CHANGE + "there are %s more changes".formatted(changes.size() - MAX_CHANGES), 1L);
    }
    return counters;
  }

  /**
   * Keeps a replacing run's notes before its merge, for a commit that is repeated after a crash.
   */
  public static CompletionStage<Done> save(
      JobFiles files, TableWrite write, Map<String, Long> notes) {
    return notes.containsKey(Replaced.FOLDERS + Replaced.ALL)
        ? files.write(write.folder() + SAVED, PlainText.json(notes).getBytes(UTF_8))
        : completedStage(Done.getInstance());
  }

  static CompletionStage<Map<String, Long>> saved(JobFiles files, TableWrite write) {
    String path = write.folder() + SAVED;
    return files
        .exists(path)
        .thenCompose(
            there ->
                there ? files.head(path, MAX_SAVED_BYTES) : completedStage("{}".getBytes(UTF_8)))
        .thenApply(
            json -> {
              Map<String, Long> notes = new TreeMap<>();
              JsonValue.parse(new String(json, UTF_8))
                  .asMap()
                  .forEach((name, count) -> notes.put(name, count.asLong()));
              return notes;
            });
  }

  /** A run's status with the notes of its commit. */
  public static JobStatus addedTo(JobStatus status, Map<String, Long> notes) {
    SortedMap<String, Long> counters = new TreeMap<>(status.counters());
    counters.putAll(notes);
    return status.withCounters(counters);
  }
}
