package dev.troupe.mapreduce.upkeep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.commit.TableState.File;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FileFacts;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.FoundColumns;
import dev.troupe.mapreduce.task.table.ParquetValues;
import dev.troupe.mapreduce.task.table.StoredFolders;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.table.TypeNotes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Has a job copy some files of a table, and checks its parts against them before they are
 * committed.
 */
final class FileRewriter {
  private final JobFiles files;
  private final ChainRun chain;
  private final TableState table;
  private final List<File> old;

  /** One old file of a plain table for each set of stored types. */
  private final Map<Map<String, String>, String> types = new HashMap<>();

  private final StoredFolders stored = new StoredFolders(new TreeMap<>());
  private final TypeNotes notes;
  private long oldRows;
  private int written;

  FileRewriter(JobFiles files, ChainRun chain, TableState table, List<File> old) {
    this(files, chain, table, old, false);
  }

  /** With {@code forNewRows} the old files stay, and only give other rows their types. */
  FileRewriter(
      JobFiles files, ChainRun chain, TableState table, List<File> old, boolean forNewRows) {
    notes = BinaryFormat.named(BinaryFormat.PARQUET).typeNotes(table.path(), forNewRows);
    this.files = files;
    this.chain = chain;
    this.table = table;
    this.old = old;
    oldRows = old.stream().mapToLong(file -> file.rows().orElse(0)).sum();
    try {
      readFooters();
    } catch (JobFilesException e) {
      // A plain table keeps no file that another writer has replaced.
      boolean replaced =
          !table.hasLog()
              && !Set.copyOf(Tables.await(TableState.ofPlain(files, table.path())).files())
                  .containsAll(old);
      throw replaced ? Rewrite.conflict(table, "replaced files of") : e;
    }
  }

  private void readFooters() {
    Footers.forEach(
        files,
        old.stream().filter(file -> file.rows().isEmpty()).toList(),
        (file, facts) -> {
          oldRows += facts.rows() - file.deleted();
          if (!table.hasLog()) {
            types.putIfAbsent(facts.types(), file.path());
            notes.add(file.path(), facts);
            for (String column : table.shape().partitionedBy()) {
              if (facts.columns().contains(column)) {
                stored.places().merge(column, facts.columns().indexOf(column), Math::min);
              }
            }
          }
        });
  }

  /**
   * Runs the job.
   *
   * @param given its parameters so far
   * @param columns the path of a file with the new parts' columns; empty for the table's
   */
  Steps.Step copy(Map<String, String> given, Optional<String> columns) throws InterruptedException {
    String list =
        chain.save(old.stream().map(File::path).collect(Collectors.joining("\0")).getBytes(UTF_8));
    String found =
        columns.isPresent()
            ? columns.get()
            : chain.save("-columns", ownColumns().toJson().getBytes(UTF_8));
    Map<String, String> all = new TreeMap<>(given);
    all.putAll(chain.backend().kept(Optional.empty()));
    all.putAll(Convert.rewriting(table.path(), found));
    all.put(LoggedInput.ONLY_FILES, list);
    all.put(OutputKinds.KIND, table.hasLog() ? "delta" : "parquet");
    all.put(TableParameters.FOLDERS, String.join(",", table.shape().partitionedBy()));
    all.putAll(typeParameters());
    return chain.runWith(new Convert.Copy(), List.of(table.input()), all);
  }

  /** By these a job's writer keeps to the old files' types. */
  Map<String, String> typeParameters() throws InterruptedException {
    Map<String, String> all = new TreeMap<>();
    if (stores("_NANOS")) {
      all.put(ParquetValues.TIMESTAMPS, "nanos");
    }
    if (stores("TIME_")) {
      all.put("output.times", "native");
    }
    if (!stored.places().isEmpty()) {
      all.put(StoredFolders.PARAMETER, stored.toParameter());
    }
    Optional<String> text = notes.text();
    if (text.isPresent()) {
      all.put(
          SideFiles.PREFIX + TypeNotes.SIDE_FILE, chain.save("-notes", text.get().getBytes(UTF_8)));
    }
    return all;
  }

  /**
   * Refuses parts with new rows unless they have the types of which their notes speak, and folders
   * that the table's writer would read.
   */
  void checkNewRows(Steps.Step copy) {
    if (notes.text().isPresent() || !stored.places().isEmpty()) {
      List<File> parts = partsOf(copy);
      Footers.forEach(files, parts, (part, facts) -> checkTypes(facts));
      UpkeepRules.checkNewTimes(table, stored.places().keySet(), parts);
    }
  }

  private void checkTypes(FileFacts part) {
    types.forEach((own, file) -> UpkeepRules.checkTypes(table.path(), own, file, part));
  }

  private boolean stores(String inType) {
    return types.keySet().stream()
        .flatMap(own -> own.values().stream())
        .anyMatch(type -> type.contains(inType));
  }

  /** A folder whose type no file notes keeps its text, and gets no note. */
  private FoundColumns ownColumns() {
    List<Column> all = new ArrayList<>();
    List<Column> untyped = new ArrayList<>();
    for (Column column : table.shape().columns()) {
      if (table.isFolderText(column.name())) {
        untyped.add(Column.of(column.name(), Column.Kind.STRING));
        all.add(Column.of(column.name(), Column.Kind.STRING));
      } else {
        all.add(column);
      }
    }
    return new FoundColumns(Column.row(all), Column.row(untyped));
  }

  /**
   * Moves the job's parts into the folder that will be committed, and returns their number. Refuses
   * them unless they have the old files' types, and all their rows but so many.
   */
  int gather(Steps.Step copy, long leftOut, String staged) {
    Map<File, FileFacts> parts = new TreeMap<>(Comparator.comparing(File::path));
    Footers.forEach(files, partsOf(copy), parts::put);
    long rows = parts.values().stream().mapToLong(FileFacts::rows).sum();
    if (rows != oldRows - leftOut) {
      throw new InvalidJobException(
          "the new files of %s have %s rows where %s were expected, so nothing was changed; run the command again"
              .formatted(table.path(), rows, oldRows - leftOut));
    }
    Map<Map<String, String>, String> folders = new HashMap<>();
    old.forEach(file -> folders.put(valuesOf(file), file.partition()));
    // A plain table has its columns only in its files.
    boolean keepsEmpty = !table.hasLog() && old.size() == table.files().size() && rows == 0;
    Tables.await(files.makeFolder(staged));
    parts.forEach(
        (part, facts) -> {
          checkTypes(facts);
          if (facts.rows() == 0 && !(keepsEmpty && written == 0)) {
            Tables.await(files.delete(part.path()));
            return;
          }
          // The parts of an upsert's own rows are those of map tasks.
          String name = "/" + PartNames.ofReduce(written++) + ".parquet";
          Tables.await(files.move(part.path(), staged + folderOf(part, folders) + name, false));
        });
    return written;
  }

  private List<File> partsOf(Steps.Step copy) {
    return Tables.await(files.inputs(List.of(copy.folder()))).stream()
        .map(
            part ->
                new File(
                    part.path(),
                    part.length(),
                    part.path(),
                    part.path().substring(copy.folder().length(), part.path().lastIndexOf('/')),
                    OptionalLong.empty(),
                    0,
                    0))
        .toList();
  }

  private Map<String, String> valuesOf(File file) {
    return FolderColumns.of(
        file.partition() + "/",
        table.shape().columns().stream()
            .filter(column -> stored.places().containsKey(column.name()))
            .toList());
  }

  /** Rows of a plain table stay in their folder, however its writer has spelt the name. */
  private String folderOf(File part, Map<Map<String, String>, String> folders) {
    String folder = table.hasLog() ? part.partition() : folders.get(valuesOf(part));
    if (folder == null) {
      throw new InvalidJobException(
          "rows would move to the folder %s%s, as the table spells its value in another way, so nothing was changed"
              .formatted(table.path(), part.partition()));
    }
    return folder;
  }
}
