package dev.troupe.mapreduce.task.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.AlignedOutput;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.sort.MergedSegments;
import dev.troupe.mapreduce.task.sort.PairSorter;
import dev.troupe.mapreduce.task.sort.Run;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.sort.Values;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainCodec;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.StoredFolders;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a task's rows to folders such as {@code day=2026-12-01}, one file in each. It sorts the
 * rows by folder first, so only one file is open, and memory does not grow with their number.
 */
public final class FolderWriter implements RowWriter {
  /**
   * Names the folder of each local file, whose own name is its line's number. So local names need
   * no locale.
   */
  private static final String INDEX = "folders";

  private static final int MAX_FOLDERS = 10_000;

  /** Begins a file. */
  interface Opener {
    RowWriter open(Target target, List<Column> columns) throws IOException;
  }

  private final List<Column> columns;
  private final boolean delta;
  private final boolean isoTimes;
  private final int[] inFolders;
  private final int[] inFiles;
  private final List<PlainCodec> codecs;
  private final Path root;
  private final SortSettings sorting;
  private final Opener opener;
  private final PairSorter sorter;
  private final Map<List<Object>, byte[]> folders = new HashMap<>();
  private final ByteSink key = new ByteSink(Integer.MAX_VALUE - 8);
  private final ByteSink value = new ByteSink(Integer.MAX_VALUE - 8);

  FolderWriter(JobSpec job, List<Column> columns, Path root, SortSettings sorting, Opener opener)
      throws IOException {
    this.columns = columns;
    this.root = root;
    this.sorting = sorting;
    this.opener = opener;
    List<String> by = TableParameters.folders(job);
    List<String> names = ColumnNames.of(columns);
    inFolders = by.stream().mapToInt(names::indexOf).toArray();
    // The commit takes the types of Delta Lake's partitions from the files.
    delta = OutputKinds.isDelta(job.parameters());
    isoTimes = job.parameters().containsKey(FolderColumns.ISO_TIMES);
    inFiles =
        StoredFolders.of(job.parameters()).inFile(names, delta ? List.of() : by).stream()
            .mapToInt(names::indexOf)
            .toArray();
    // In JSON the values of one column may differ in their types.
    boolean json = OutputKinds.table(job).orElseThrow() == OutputKind.JSON_LINES;
    codecs =
        columns.stream()
            .map(one -> json ? Column.of(one.name(), Column.Kind.UNKNOWN) : one)
            .map(PlainCodec::new)
            .toList();
    Folders.delete(root); // the attempts of a local run share their folder
    Files.createDirectories(root);
    Files.createDirectories(sorting.folder());
    sorter = new PairSorter(sorting, null);
  }

  /** The local files of a task's output, by the folders where they belong. */
  public static Map<String, Path> filesIn(Path output) throws IOException {
    Map<String, Path> files = new LinkedHashMap<>();
    for (String folder : Files.readAllLines(output.resolve(INDEX))) {
      files.put(folder, output.resolve(String.valueOf(files.size())));
    }
    return files;
  }

  @Override
  public void write(Object[] row) {
    List<Object> values = new ArrayList<>(inFolders.length);
    for (int i : inFolders) {
      values.add(row[i] instanceof byte[] ? PlainText.of(row[i]) : row[i]);
    }
    byte[] folder = folders.computeIfAbsent(values, unused -> folderOf(row));
    key.clear();
    key.put(folder, 0, folder.length);
    value.clear();
    for (int i : inFiles) {
      codecs.get(i).write(row[i], value);
    }
    sorter.addTo(0, key, value);
  }

  private byte[] folderOf(Object[] row) {
    if (folders.size() == MAX_FOLDERS) {
      folders.clear();
      throw new BadValue(
          "a task has more than %s folders; give %s columns with fewer values"
              .formatted(MAX_FOLDERS, TableParameters.FOLDERS));
    }
    return IntStream.of(inFolders)
        .mapToObj(
            i ->
                delta
                    ? FolderColumns.nameForUrls(columns.get(i).name(), row[i], isoTimes)
                    : FolderColumns.name(columns.get(i).name(), row[i]))
        .collect(Collectors.joining("/"))
        .getBytes(UTF_8);
  }

  @Override
  public void close() throws IOException {
    List<String> index = new ArrayList<>();
    if (!folders.isEmpty()) {
      Run run = sorter.finish(sorting.folder().resolve("sorted"));
      try (MergedSegments sorted = new MergedSegments(List.of(run), sorting)) {
        while (sorted.nextKey()) {
          writeFile(root.resolve(String.valueOf(index.size())), sorted.values());
          index.add(new String(sorted.key().toBytes(), UTF_8));
        }
      }
    }
    Files.write(root.resolve(INDEX), index);
    Folders.delete(sorting.folder());
  }

  private void writeFile(Path file, Values rows) throws IOException {

    ByteSource source = new ByteSource();
    Object[] row = new Object[inFiles.length];
    try (RowWriter out =
        opener.open(
            () -> new AlignedOutput(file), IntStream.of(inFiles).mapToObj(columns::get).toList())) {
      while (rows.next()) {
        source.set(rows.array(), rows.offset(), rows.length());
        Arrays.setAll(row, i -> codecs.get(inFiles[i]).read(source));
        out.write(row);
      }
    }
  }
}
