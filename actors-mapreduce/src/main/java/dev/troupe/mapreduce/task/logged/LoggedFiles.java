package dev.troupe.mapreduce.task.logged;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Carries each {@link LoggedFile} of an input to its task, in a side file. A task finds its files
 * there by binary search, so neither a message nor a task's heap grows with the table.
 *
 * <pre>
 * side file:  count 4 | offset 4 of each entry, by path | tables and entries
 * table:      text: JSON of its folder and columns, and of its mapping if it is extended
 * entry:      text: path | offset 4 of its table | text: JSON of its partition values
 *             | if its table is extended, text: its bitmap in Base64, or - if it has none
 * text:       length 4 | UTF-8
 * </pre>
 */
public final class LoggedFiles {

  /** The parameter with the side file's name, or with a local file's absolute path. */
  public static final String PARAMETER = "job.input.logged-files";

  /**
   * The parameter with the folder and mapping of an input's table. A worker needs them to fetch
   * only some columns, before it has the side file. It is empty if it cannot speak for all files.
   */
  private static final String MAPPING = "job.input.column-mapping";

  /** The parameter with the partition columns, by whose bounds in a file nothing may be skipped. */
  private static final String PARTITIONS = "job.input.partition-columns";

  /** Each order of a task has the parameters. */
  private static final int LONGEST_MAPPING = 64 << 10;

  /** Stands in place of a column's kind, so it is anything but {@code RECORD}. */
  private static final String EXTENDED = "extended";

  private static final String NO_BITMAP = "-";

  private static final Scalars TEXT = new Scalars(new Parameters(Map.of()), Rows.Syntax.JSON);

  private LoggedFiles() {}

  /** The parameters that the job of one input needs besides the side file's name. */
  public static Map<String, String> parameters(SortedMap<String, LoggedFile> files) {
    Map<String, String> parameters = new TreeMap<>();
    List<String> partitions =
        files.values().stream()
            .flatMap(file -> file.partition().keySet().stream())
            .distinct()
            .sorted()
            .toList();
    if (!partitions.isEmpty()) {
      parameters.put(PARTITIONS, PlainText.json(partitions));
    }
    if (files.values().stream().anyMatch(file -> !file.mapping().isNone())) {
      LoggedFile first = files.get(files.firstKey());
      boolean alike =
          files.values().stream()
              .allMatch(
                  file ->
                      file.table().equals(first.table()) && file.mapping().equals(first.mapping()));
      String text = PlainText.json(List.of(first.table(), first.mapping().toPlain()));
      parameters.put(MAPPING, alike && text.length() <= LONGEST_MAPPING ? text : "");
    }
    return parameters;
  }

  /** The columns whose values a log gives to some of the input's files. */
  public static List<String> partitionColumns(Map<String, String> parameters) {
    return JsonValue.parse(parameters.getOrDefault(PARTITIONS, "[]")).asList().stream()
        .map(JsonValue::asString)
        .toList();
  }

  /** The parameters of a job that reads files with this mapping before they are in their table. */
  public static Map<String, String> mappedIn(String folder, ColumnMapping mapping) {
    return Map.of(MAPPING, PlainText.json(List.of(folder, mapping.toPlain())));
  }

  /** A file's mapping as the parameters tell it; empty if only the side file does. */
  public static Optional<ColumnMapping> foreseenMapping(JobSpec job, String path) {
    String text = job.parameters().get(MAPPING);
    if (text == null) {
      return Optional.of(ColumnMapping.NONE);
    }
    return Optional.of(text)
        .filter(known -> !known.isEmpty())
        .map(JsonValue::parse)
        .filter(json -> path.startsWith(json.get(0).asString() + "/"))
        .map(json -> ColumnMapping.parse(json.get(1)));
  }

  /** The content of the side file. */
  public static byte[] bytes(SortedMap<String, LoggedFile> files) {
    ByteBuffer index = ByteBuffer.allocate(Integer.BYTES * (1 + files.size())).putInt(files.size());
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    Map<List<Object>, Integer> tables = new HashMap<>();
    files.forEach(
        (path, file) -> {
          int table =
              tables.computeIfAbsent(
                  List.of(file.table(), file.columns(), file.mapping(), file.isExtended()),
                  unused -> index.capacity() + putText(rest, tableAsJson(file)));
          index.putInt(index.capacity() + putText(rest, path));
          rest.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(table).array());
          Map<String, String> values = new TreeMap<>();
          file.partition()
              .forEach(
                  (name, value) -> values.put(name, value == null ? null : PlainText.of(value)));
          putText(rest, PlainText.json(values));
          if (file.isExtended()) {
            putText(rest, file.deleted().map(DeletionVector::bitmap).orElse(NO_BITMAP));
          }
        });
    return ByteBuffer.allocate(index.capacity() + rest.size())
        .put(index.array())
        .put(rest.toByteArray())
        .array();
  }

  private static String tableAsJson(LoggedFile file) {
    List<Object> table = Column.of(file.table(), Column.Kind.RECORD, file.columns()).toPlain();
    return PlainText.json(
        file.isExtended() ? List.of("", EXTENDED, table, file.mapping().toPlain()) : table);
  }

  /** Returns where the text begins. */
  private static int putText(ByteArrayOutputStream out, String text) {
    int start = out.size();
    byte[] bytes = text.getBytes(UTF_8);
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
    out.writeBytes(bytes);
    return start;
  }

  /** The job of one input for tasks on this disk, which find its files in a new one in a folder. */
  public static JobSpec keptIn(Path folder, JobSpec job, SortedMap<String, LoggedFile> files)
      throws IOException {
    if (files.isEmpty()) {
      return job;
    }
    Path file = Files.write(Files.createTempFile(folder, "logged-", ""), bytes(files));
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    parameters.put(PARAMETER, file.toAbsolutePath().toString());
    parameters.putAll(parameters(files));
    return job.withParameters(parameters);
  }

  /** Empty for a file of no such table. */
  public static Optional<LoggedFile> find(Parameters parameters, String path) {
    String name = parameters.asMap().get(PARAMETER);
    if (name == null) {
      return Optional.empty();
    }
    Path local = SideFiles.folder(parameters).orElse(Path.of("")).resolve(name);
    try (RandomAccessFile in = new RandomAccessFile(local.toFile(), "r")) {
      int low = 0;
      int high = in.readInt() - 1;
      while (low <= high) {
        int middle = (low + high) >>> 1;
        in.seek(Integer.BYTES * (1L + middle));
        in.seek(in.readInt());
        int order = text(in).compareTo(path);
        if (order == 0) {
          return Optional.of(restOfEntry(in));
        } else if (order < 0) {
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private static LoggedFile restOfEntry(RandomAccessFile in) throws IOException {
    int offset = in.readInt();
    Map<String, JsonValue> texts = JsonValue.parse(text(in)).asMap();
    long rest = in.getFilePointer();
    in.seek(offset);
    JsonValue json = JsonValue.parse(text(in));
    boolean extended = !json.get(1).asString().equals(Column.Kind.RECORD.name());
    Column table = Column.parse(extended ? json.get(2) : json);
    in.seek(rest);
    String bitmap = extended ? text(in) : NO_BITMAP;
    Map<String, Object> partition = new HashMap<>();
    for (Column column : table.children()) {
      JsonValue text = texts.get(column.name());
      if (text != null) {
        partition.put(
            column.name(), text.isNull() ? null : TEXT.convert(text.asString(), column.kind()));
      }
    }
    return new LoggedFile(
        table.name(),
        table.children(),
        partition,
        extended ? ColumnMapping.parse(json.get(3)) : ColumnMapping.NONE,
        bitmap.equals(NO_BITMAP)
            ? Optional.empty()
            : Optional.of(new DeletionVector("", 0, 0, 0, bitmap)));
  }

  private static String text(RandomAccessFile in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new String(bytes, UTF_8);
  }
}
