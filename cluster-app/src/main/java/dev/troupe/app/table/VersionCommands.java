package dev.troupe.app.table;

import static dev.troupe.app.TextTable.count;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.mapreduce.JobStart;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.upkeep.TableLog;
import dev.troupe.mapreduce.upkeep.Tables;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that work on the versions of a table, and run no job. */
final class VersionCommands {
  private VersionCommands() {}

  /** Gives the work a folder of its own, and an entry among the jobs. */
  private static <T> T inFolder(
      JobClient client, String name, String table, Function<String, T> work)
      throws InterruptedException {
    JobStart start = new JobStart(client);
    String folder = start.newFolder(name);
    try {
      return start.change(name, table, () -> work.apply(folder));
    } finally {
      // A failure here must not hide the result, and the registry sweeps what is left.
      Tables.await(start.files().delete(folder).exceptionally(failure -> null));
    }
  }

  @Command(
      name = "history",
      description = "Lists the versions of a table of Delta Lake, the newest first.")
  static final class History extends TableBase {
    @Parameters(paramLabel = "TABLE", description = "Its folder.")
    private String path;

    @Option(
        names = {"-n", "--limit"},
        paramLabel = "N",
        description = "How many versions (default: 20).")
    private int limit = 20;

    @Override
    void work(JobClient client, Tables tables) {
      if (limit < 1) {
        throw CommandFailure.usage("--limit must be 1 or more");
      }
      String table = tables.folder(client.resolve(path));
      ArrayNode all = result.put("table", table).putArray("versions");
      List<List<String>> lines = new ArrayList<>();
      lines.add(List.of("VERSION", "TIME", "USER", "OPERATION", "KEY", "ROWS", "CHANGE"));
      for (TableLog.Version one :
          tables.requiredLog(table).history(LogSource.of(tables.files()), table, limit)) {
        all.addObject()
            .put("version", one.number())
            .put("time", one.time().toString())
            .put("user", one.user().orElse(null))
            .put("operation", one.operation())
            .put("key", one.key().orElse(null))
            .put("rows", orNull(one.rows()))
            .put("rowsChange", orNull(one.change()))
            .put("filesAdded", one.filesAdded())
            .put("filesRemoved", one.filesRemoved());
        lines.add(
            List.of(
                String.valueOf(one.number()),
                one.time().toString(),
                one.user().orElse("-"),
                one.operation(),
                one.key().orElse("-"),
                one.rows().isEmpty()
                    ? "?"
                    : String.format(Locale.ROOT, "%,d", one.rows().getAsLong()),
                one.change().isEmpty()
                    ? "?"
                    : String.format(Locale.ROOT, "%+,d", one.change().getAsLong())));
      }
      say(lines);
    }
  }

  @Command(
      name = "restore",
      description =
          "Gives a table of Delta Lake the rows and columns of an old version, as a new version.")
  static final class Restore extends TableBase {
    @Parameters(paramLabel = "TABLE", description = "Its folder.")
    private String path;

    @Option(
        names = "--to-version",
        paramLabel = "N",
        description = "As `table history` numbers them.")
    private Long version;

    @Option(
        names = "--to-time",
        paramLabel = "TIME",
        description =
            "The version that was the newest then, as in 2026-12-01T23:00Z or 2026-12-01T23:00+01:00.")
    private String time;

    @Override
    void work(JobClient client, Tables tables) throws InterruptedException {
      if ((version == null) == (time == null) || (version != null && version < 0)) {
        throw CommandFailure.usage(
            "give either --to-version with a number from 0 on, or --to-time");
      }
      String table = tables.folder(client.resolve(path));
      TableLog log = tables.requiredLog(table);
      long old = version != null ? version : log.versionAt(tables.files(), table, instant());
      TableLog.Restored done =
          inFolder(
              client, "Restore", table, folder -> log.restore(tables.files(), table, old, folder));
      result
          .put("table", table)
          .put("restored", old)
          .put("version", orNull(done.version()))
          .put("filesAdded", done.filesAdded())
          .put("filesRemoved", done.filesRemoved());
      say(
          done.version().isEmpty()
              ? "%s has the rows of version %s already".formatted(table, old)
              : "%s has the rows of version %s again, as version %s"
                  .formatted(table, old, done.version().getAsLong()));
    }

    private Instant instant() {
      try {
        return OffsetDateTime.parse(time).toInstant();
      } catch (DateTimeParseException e) {
        throw CommandFailure.usage(
            "--to-time takes a time with its offset, as in 2026-12-01T23:00Z, not '" + time + "'",
            e);
      }
    }
  }

  @Command(
      name = "vacuum",
      description =
          "Deletes the files and log entries of a table of Delta Lake that only expired versions need.")
  static final class Vacuum extends TableBase {
    private static final Pattern PERIOD = Pattern.compile("(\\d{1,6})([hd])");

    @Parameters(paramLabel = "TABLE", description = "Its folder.")
    private String path;

    @Option(names = "--dry-run", description = "List the files, and delete nothing.")
    private boolean dryRun;

    @Option(
        names = "--retain",
        paramLabel = "TIME",
        description =
            "How long replaced files stay, as in 36h or 90d (default: the table's property, or 7d).")
    private String retain;

    @Option(
        names = "--force",
        description =
            "Allow a shorter time than the table's, which then holds for the log too. No reader or writer may be running.")
    private boolean force;

    @Override
    void work(JobClient client, Tables tables) throws InterruptedException {
      TableLog.Retention retention =
          new TableLog.Retention(
              Optional.ofNullable(retain).map(Vacuum::period), force, dryRun, Instant.now());
      String table = tables.folder(client.resolve(path));
      Optional<TableLog> log = tables.log(table);
      if (log.isEmpty()) {
        tables.open(table); // refuses a part of another table
      }
      TableLog.Vacuumed gone = new TableLog.Vacuumed(List.of(), List.of(), Optional.empty());
      if (log.isPresent()) {
        Function<String, TableLog.Vacuumed> vacuum =
            folder -> log.get().vacuum(tables.files(), table, retention, folder);
        gone = dryRun ? vacuum.apply("") : inFolder(client, "Vacuum", table, vacuum);
      }
      List<FileTree.Entry> all = Stream.concat(gone.data().stream(), gone.log().stream()).toList();
      long bytes = all.stream().mapToLong(FileTree.Entry::length).sum();
      result
          .put("table", table)
          .put("dryRun", dryRun)
          .put("dataFiles", gone.data().size())
          .put("logFiles", gone.log().size())
          .put("bytes", bytes)
          .put("whyLogStays", gone.whyLogStays().orElse(null));
      all.stream().map(FileTree.Entry::path).forEach(result.putArray("paths")::add);
      if (dryRun) {
        say(all.stream().map(file -> List.of(file.path())).toList());
      }
      if (log.isEmpty()) {
        say(
            table
                + " is a plain table, which keeps no old files; `gfs purge` frees the room of those that were replaced");
      } else {
        say(
            "%s %s and %s of the log, %s"
                .formatted(
                    dryRun ? "would delete" : "deleted",
                    count(gone.data().size(), "data file"),
                    count(gone.log().size(), "file"),
                    count(bytes, "byte")));
        gone.whyLogStays().ifPresent(why -> say(why));
      }
    }

    private static Duration period(String text) {
      Matcher period = PERIOD.matcher(text);
      if (!period.matches()) {
        throw CommandFailure.usage(
            "--retain takes hours or days, as in 36h or 90d, not '" + text + "'");
      }
      return (period.group(2).equals("h") ? Duration.ofHours(1) : Duration.ofDays(1))
          .multipliedBy(Long.parseLong(period.group(1)));
    }
  }
}
