package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job of a simulated run that changes the table, or reads it. A row is a line such as {@code
 * 2,run7,13}, with the day first.
 *
 * @param rows that it brings; none if it reads the table
 * @param key the user's, or empty
 */
record TableRun(String id, Kind kind, List<String> rows, String key, JobSpec spec) {

  static final String TABLE = "/table";

  private static final int DAYS = 3;

  /** The work of a run. */
  enum Kind {
    APPEND(WriteMode.APPEND),
    REPLACE_DAYS(WriteMode.REPLACE_FOLDERS),
    REPLACE_ALL(WriteMode.REPLACE_ALL),
    /** Replaces its own input. */
    REWRITE_DAYS(WriteMode.REPLACE_FOLDERS),
    REWRITE_ALL(WriteMode.REPLACE_ALL),
    /** Writes the table to a new folder. */
    COPY(WriteMode.FAIL);

    final WriteMode mode;

    Kind(WriteMode mode) {
      this.mode = mode;
    }

    boolean readsTable() {
      return compareTo(REWRITE_DAYS) >= 0;
    }
  }

  /** One row. */
  public record Row(String day, String run, int number) {}

  /** Writes its input's rows as CSV, in a folder for each day. */
  public static final class ByDay implements Job, Mapper<Long, Row, Row, Nothing> {
    @Override
    public void define(JobBuilder job) {
      job.input(InputKind.TABLE).mapper(ByDay.class).output(OutputKind.CSV).foldersBy("day");
      job.reducer(AllCopies.class);
    }

    @Override
    public void map(Long position, Row row, Context<Row, Nothing> context) {
      context.emit(row, Nothing.NOTHING);
    }
  }

  /** Keeps a row that is there twice. */
  public static final class AllCopies implements Reducer<Row, Nothing, Row, Nothing> {
    @Override
    public void reduce(Row row, Iterable<Nothing> copies, Context<Row, Nothing> context) {
      copies.forEach(copy -> context.emit(row, copy));
    }
  }

  /** Draws a run, and writes its input. */
  static TableRun draw(String id, Kind kind, FileStore store, RandomGenerator random) {
    List<String> rows = new ArrayList<>();
    for (int i = kind.readsTable() ? 0 : random.nextInt(1, 6); i > 0; i--) {
      rows.add(random.nextInt(DAYS) + "," + id + "," + i);
    }
    String input = kind.readsTable() ? TABLE : "/in/" + id;
    if (!kind.readsTable()) {
      store.put(input, ("day,run,number\n" + String.join("\n", rows)).getBytes(UTF_8));
    }
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("job.reducers", String.valueOf(random.nextInt(3)));
    parameters.put("job.attempts", "100");
    parameters.put(WriteMode.PARAMETER, kind.mode.word());
    String key = kind == Kind.APPEND && random.nextBoolean() ? id : "";
    if (!key.isEmpty()) {
      parameters.put(random.nextBoolean() ? TableWrite.KEY : Unconfirmed.PARAMETER, key);
    }
    String output = kind == Kind.COPY ? "/out/" + id : TABLE;
    JobSpec spec =
        JobBuilder.describe(new ByDay(), List.of(input), output, parameters, Optional.empty());
    return new TableRun(id, kind, rows, key, spec);
  }

  /** A retry by an owner who does not know of this run. */
  TableRun again(String otherId) {
    return new TableRun(otherId, kind, rows, key, spec);
  }

  /** The table's rows after this run, sorted. */
  List<String> after(List<String> table) {
    Set<String> days = rows.stream().map(TableRun::day).collect(Collectors.toSet());
    Stream<String> kept =
        table.stream()
            .filter(row -> kind != Kind.REPLACE_ALL)
            .filter(row -> kind != Kind.REPLACE_DAYS || !days.contains(day(row)));
    return Stream.concat(kept, rows.stream()).sorted().toList();
  }

  private static String day(String row) {
    return row.substring(0, row.indexOf(','));
  }

  /** The rows in some files of a table, sorted. */
  static List<String> rowsOf(FileStore store, Stream<String> paths) {
    return paths
        .filter(path -> path.endsWith(".csv"))
        .flatMap(
            path ->
                new String(store.read(path), UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> FolderColumns.of(path).get("day") + "," + line))
        .sorted()
        .toList();
  }
}
