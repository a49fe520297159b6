package dev.troupe.app.table;

import static dev.troupe.app.TextTable.count;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobRequest;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.app.mapreduce.JobWatch;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.upkeep.TableChange;
import dev.troupe.mapreduce.upkeep.Tables;
import dev.troupe.mapreduce.where.Comparison;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that have jobs rewrite some files of a table. */
final class ChangeCommands {
  private ChangeCommands() {}

  /** Runs a {@link TableChange}, and shows how its jobs go on. */
  private abstract static class Change extends TableBase {
    private static final long STOP_LIMIT_SECONDS = 10;

    @Option(
        names = "-D",
        paramLabel = "NAME=VALUE",
        description = "A parameter of the jobs, such as output.compression=zstd.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    /** Fills the JSON, and returns the end of a sentence that tells the new version. */
    final String run(JobClient client, TableState table, Optional<TableChange> change)
        throws IOException, InterruptedException {
      Long version =
          change.isEmpty()
              ? null
              : untilEnd(client, table, change.get()).counters().get(CommitNotes.VERSION);
      TableChange.Result done =
          change.map(TableChange::result).orElse(new TableChange.Result(0, 0, 0, 0));
      result
          .put("table", table.path())
          .put("version", version)
          .put("rowsAdded", done.rowsAdded())
          .put("rowsRemoved", done.rowsRemoved())
          .put("filesRewritten", done.filesRewritten())
          .put("filesWritten", done.filesWritten());
      return version == null ? "" : "; the table has version " + version;
    }

    /** At Ctrl-C the chain ends its job, and deletes its steps. */
    private JobStatus untilEnd(JobClient client, TableState table, TableChange change)
        throws IOException, InterruptedException {
      List<String> paths =
          Stream.concat(change.inputs().stream(), Stream.of(table.path())).toList();
      PrintWriter err = err();
      Thread command = Thread.currentThread();
      CompletableFuture<Boolean> ended = new CompletableFuture<>();
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> stop(command, ended), "troupe-table-stop"));
      try (JobLoader loader = JobLoader.of(List.of())) {
        JobSubmission.Watch watch = new JobWatch(client, err)::untilEnd;
        JobStatus last =
            new JobStart(client)
                .run(
                    change,
                    new JobRequest(change.getClass().getName(), List.of(), paths),
                    loader,
                    Map.of(),
                    change.parameters(parameters),
                    watch);
        if (last.phase() == JobPhase.FAILED) {
          throw CommandFailure.failed(
              "%s is unchanged, as the job %s has failed: %s"
                  .formatted(table.path(), last.job(), last.error()));
        }
        return last;
      } catch (InterruptedException e) {
        throw CommandFailure.failed(
            "the command was ended, and " + table.path() + " is unchanged", e);
      } finally {
        ended.complete(true);
      }
    }

    private static void stop(Thread command, CompletableFuture<Boolean> ended) {
      if (!ended.isDone()) {
        command.interrupt();
        ended.completeOnTimeout(false, STOP_LIMIT_SECONDS, TimeUnit.SECONDS).join();
      }
    }
  }

  @Command(
      name = "delete",
      description =
          "Deletes the rows that pass conditions. It rewrites only the files with such rows.",
      footer = {"", "Example: troupe table delete /sales --where customer=17 --where customer=42"})
  static final class Delete extends Change {
    @Parameters(paramLabel = "TABLE", description = "Its folder.")
    private String path;

    @Option(
        names = "--where",
        required = true,
        paramLabel = "CONDITION",
        description =
            "Such as day=2026-12-01, 'day<2026-01-01' (also <=, >, >=, !=) or 'day is [not] null'. A row goes if each named column has one of its values, or lies within all its bounds.")
    private List<String> conditions;

    @Option(names = "--dry-run", description = "Count the rows, and delete nothing.")
    private boolean dryRun;

    @Override
    void work(JobClient client, Tables tables) throws IOException, InterruptedException {
      for (String condition : conditions) {
        if (!Comparison.isOne(condition)) {
          throw CommandFailure.usage(Comparison.usage(condition));
        }
      }
      TableState table = tables.open(client.resolve(path));
      TableChange change = TableChange.delete(tables.files(), table, conditions, dryRun);
      String version = run(client, table, Optional.of(change));
      result.put("dryRun", dryRun);
      say(
          "%s %s from %s%s"
              .formatted(
                  dryRun ? "would delete" : "deleted",
                  count(change.result().rowsRemoved(), "row"),
                  count(change.result().filesRewritten(), "file"),
                  version));
    }
  }

  @Command(
      name = "upsert",
      description =
          "Adds rows in place of those with the same key. It rewrites only the files with such rows.",
      footer = {"", "Example: troupe table upsert --by order_id /in/corrections.csv /sales"})
  static final class Upsert extends Change {
    @Parameters(
        paramLabel = "PATH",
        arity = "2..*",
        description = "Inputs in GFS, as for `mr convert`; the last one is the table.")
    private List<String> paths;

    @Option(
        names = "--by",
        required = true,
        split = ",",
        paramLabel = "COLUMN",
        description = "The columns whose values tell one row of the input.")
    private List<String> key;

    @Override
    void work(JobClient client, Tables tables) throws IOException, InterruptedException {
      List<String> all = paths.stream().map(client::resolve).toList();
      TableState table = tables.open(all.get(all.size() - 1));
      TableChange change =
          TableChange.upsert(tables.files(), table, all.subList(0, all.size() - 1), key);
      String version = run(client, table, Optional.of(change));
      TableChange.Result done = change.result();
      say(
          "wrote %s, and replaced %s in %s%s"
              .formatted(
                  count(done.rowsAdded(), "row"),
                  count(done.rowsRemoved(), "row"),
                  count(done.filesRewritten(), "file"),
                  version));
    }
  }

  @Command(
      name = "compact",
      description =
          "Merges the small files of each folder. It changes no row and no type, and appends may go on.")
  static final class Compact extends Change {
    @Parameters(paramLabel = "TABLE", description = "Its folder.")
    private String path;

    @Override
    void work(JobClient client, Tables tables) throws IOException, InterruptedException {
      TableState table = tables.open(client.resolve(path));
      Optional<TableChange> change = TableChange.compact(tables.files(), table);
      String version = run(client, table, change);
      int left = TableChange.leftByCompaction(table);
      result.put("filesLeft", left);
      say(
          change
              .map(TableChange::result)
              .map(
                  done ->
                      "merged %s into %s%s"
                          .formatted(
                              count(done.filesRewritten(), "file"),
                              count(done.filesWritten(), "file"),
                              version))
              .orElse(table.path() + " has no files to merge"));
      if (left > 0) {
        say("run it again for " + count(left, "more file"));
      }
    }
  }
}
