package dev.troupe.mapreduce.task.logged;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.Doubt;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.mapreduce.task.logged.LogReader.DataFile;
import dev.troupe.mapreduce.task.logged.LogReader.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes one {@link LoggedInput}. Inputs that reach into the same table see the same version. */
final class VersionListing {

  /** As Spark names a version: {@code /sales@v3}. */
  private static final Pattern VERSIONED = Pattern.compile("(.+)@v(\\d{1,18})(/.*)?");

  private final LogSource source;
  private final Map<String, String> parameters;
  private final Map<List<Object>, CompletionStage<Version>> versions = new ConcurrentHashMap<>();
  private final SortedMap<String, LoggedFile> logged = new ConcurrentSkipListMap<>();
  private final SortedMap<String, TableShape> shapes = new ConcurrentSkipListMap<>();

  VersionListing(LogSource source, Map<String, String> parameters) {
    this.source = source;
    this.parameters = parameters;
  }

  CompletionStage<LoggedInput> of(List<String> inputs) {
    CompletionStage<InputListing> all =
        inputs.size() == 1 || inputs.stream().anyMatch(VERSIONED.asMatchPredicate())
            ? oneByOne(inputs)
            : source
                .listing(inputs)
                .thenCompose(
                    found -> tablesOf(found).isEmpty() ? completedFuture(found) : oneByOne(inputs));
    return all.thenApply(found -> new LoggedInput(found, logged, shapes));
  }

  private CompletionStage<InputListing> oneByOne(List<String> inputs) {
    return Batches.map(inputs, this::input).thenApply(InputListing::joined);
  }

  /** A name that exists is never taken for a version. */
  private CompletionStage<InputListing> input(String input) {
    Matcher name = VERSIONED.matcher(input);
    if (!name.matches()) {
      return input(input, OptionalLong.empty());
    }
    return source
        .isOwnName(name.group(1) + "@v" + name.group(2))
        .thenCompose(
            exists ->
                exists
                    ? input(input, OptionalLong.empty())
                    : input(
                        name.group(1) + (name.group(3) == null ? "" : name.group(3)),
                        OptionalLong.of(Long.parseLong(name.group(2)))));
  }

  private CompletionStage<InputListing> input(String path, OptionalLong version) {
    return source
        .listing(List.of(path))
        .thenCompose(
            found -> {
              List<LoggedTable> tables = tablesOf(found);
              if (tables.isEmpty() && version.isPresent()) {
                throw new InvalidJobException(
                    path + " is not read as a table of Delta Lake, so @v names no version of it");
              }
              return tables.isEmpty()
                  ? completedFuture(found)
                  : Batches.flatMap(tables, table -> files(path, found, table, version))
                      .thenApply(files -> replaced(path, found, tables, files));
            });
  }

  /** The tables whose logs are to be read. Throws if the listing has another one. */
  private List<LoggedTable> tablesOf(InputListing found) {
    if (InputListing.ignoresLogs(parameters) || found.tables().isEmpty()) {
      return List.of();
    }
    List<LoggedTable> tables =
        LogReader.find().isEmpty()
            ? List.of()
            : found.tables().stream().filter(LoggedTable::isDelta).toList();
    found.tables().stream()
        .filter(table -> !tables.contains(table))
        .min(Comparator.comparing(LoggedTable::folder))
        .ifPresent(
            table -> {
              throw table.refusal();
            });
    for (LoggedTable outer : tables) {
      for (LoggedTable inner : tables) {
        if (inner.folder().startsWith(outer.folder() + "/")) {
          throw new InvalidJobException(
              "the table %s lies within the table %s, whose vacuum would delete it; move it out"
                  .formatted(inner.folder(), outer.folder()));
        }
      }
    }
    return tables;
  }

  private CompletionStage<List<Entry>> files(
      String path, InputListing found, LoggedTable table, OptionalLong number) {
    return versions
        .computeIfAbsent(
            List.of(table.folder(), number),
            unused ->
                LogReader.find()
                    .orElseThrow()
                    .read(source, table.folder(), number, new Parameters(parameters)))
        .thenCompose(
            version ->
                chosen(path, table, version)
                    .thenCompose(
                        files -> {
                          shapes.put(table.folder(), version.shape());
                          files.forEach(file -> note(table.folder(), version, file));
                          return entries(table.folder(), version.number(), files, found);
                        }));
  }

  /** A pattern is matched again, because the version may be newer than the first listing. */
  private CompletionStage<List<DataFile>> chosen(String path, LoggedTable table, Version version) {
    if (table.parts().isEmpty()) {
      return completedFuture(version.files());
    }
    return source
        .listing(List.of(path))
        .thenApply(
            again ->
                again.tables().stream()
                    .filter(same -> same.folder().equals(table.folder()))
                    .findAny()
                    .orElse(table))
        .thenApply(now -> Partitions.chosen(now, version));
  }

  private void note(String table, Version version, DataFile file) {
    LoggedFile now =
        new LoggedFile(
            table, version.shape().columns(), file.partition(), version.mapping(), file.deleted());
    LoggedFile before = logged.put(file.path(), now);
    if (before != null
        && !(before.columns().equals(now.columns())
            && before.mapping().equals(now.mapping())
            && before.deleted().equals(now.deleted()))) {
      throw new InvalidJobException(
          "two inputs have %s with different columns or deleted rows; give each input a mapper of its own"
              .formatted(file.path()));
    }
  }

  /** The first listing lacks files that were added since, that are hidden, or lie elsewhere. */
  private CompletionStage<List<Entry>> entries(
      String table, long version, List<DataFile> files, InputListing found) {
    Map<String, Entry> known = new HashMap<>();
    found.files().forEach(file -> known.put(file.path(), file));
    return Batches.flatMap(
        files.stream().sorted(Comparator.comparing(DataFile::path)).toList(),
        file ->
            (known.containsKey(file.path())
                    ? completedFuture(List.of(known.get(file.path())))
                    : source.filesAt(file.path()))
                .thenApply(entry -> checked(table, version, file, entry)));
  }

  private static List<Entry> checked(String table, long version, DataFile file, List<Entry> found) {
    if (found.size() != 1 || !found.get(0).path().equals(file.path())) {
      throw new InvalidJobException(
          ("version %s of %s needs %s, which is not there: a vacuum has deleted it, or the table"
                  + " was not copied whole")
              .formatted(version, table, file.path()));
    } else if (found.get(0).length() != file.length()) {
      throw new InvalidJobException(
          "%s has %s bytes, but the log of %s says %s: it was replaced or cut short"
              .formatted(file.path(), found.get(0).length(), table, file.length()));
    }
    return found;
  }

  /** The listing with a version's files in place of all that lie in the tables' folders. */
  private InputListing replaced(
      String path, InputListing found, List<LoggedTable> tables, List<Entry> current) {
    Map<String, Boolean> inTable = new TreeMap<>();
    List<Entry> files = new ArrayList<>();
    for (Entry file : found.files()) {
      String folder = file.path().substring(0, Math.max(0, file.path().lastIndexOf('/')));
      if (!inTable.computeIfAbsent(folder, unused -> liesIn(tables, source.absolute(folder)))) {
        files.add(file);
      }
    }
    // A table's log and checksums are hidden by design, and no news.
    long hidden = files.isEmpty() ? 0 : Math.max(0, found.hidden() - tables.size());
    files.addAll(current);
    // The log says what a table has, whatever else lies in its folder.
    List<Doubt> doubts =
        found.doubts().stream()
            .filter(doubt -> !liesIn(tables, source.absolute(doubt.path())))
            .toList();
    return new InputListing(
        files, hidden, files.isEmpty() ? List.of(path) : List.of(), List.of(), 0, doubts);
  }

  private static boolean liesIn(List<LoggedTable> tables, String folder) {
    return tables.stream().anyMatch(table -> (folder + "/").startsWith(table.folder() + "/"));
  }
}
