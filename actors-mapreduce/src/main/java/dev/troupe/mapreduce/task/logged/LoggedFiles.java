package dev.troupe.mapreduce.task.logged;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.SideFiles;
import dev.troupe.mapreduce.task.table.Column;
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
import org.apache.pekko.annotation.InternalApi;

/**
 * Carries each {@link LoggedFile} of an input to its task, in a side file. A task finds its files
 * there by binary search, so neither a message nor a task's heap grows with the table.
 *
 * <pre>
 * side file:  count 4 | offset 4 of each entry, by path | tables and entries
 * table:      text: JSON of its folder and columns
 * entry:      text: path | offset 4 of its table | text: JSON of its partition values
 * text:       length 4 | UTF-8
 * </pre>
 */
@InternalApi
public final class LoggedFiles {

  /** The parameter with the side file's name, or with a local file's absolute path. */
  public static final String PARAMETER = "job.input.logged-files";

  private static final Scalars TEXT = new Scalars(new Parameters(Map.of()), Rows.Syntax.JSON);

  private LoggedFiles() {}

  /** Whether any input of the planned job has such files. */
  public static boolean areIn(JobSpec job) {
    return job.parameters().keySet().stream().anyMatch(name -> name.endsWith(PARAMETER));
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
                  List.of(file.table(), file.columns()),
                  unused -> index.capacity() + putText(rest, tableAsJson(file)));
          index.putInt(index.capacity() + putText(rest, path));
          rest.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(table).array());
          Map<String, String> values = new TreeMap<>();
          file.partition()
              .forEach(
                  (name, value) -> values.put(name, value == null ? null : PlainText.of(value)));
          putText(rest, PlainText.json(values));
        });
    return ByteBuffer.allocate(index.capacity() + rest.size())
        .put(index.array())
        .put(rest.toByteArray())
        .array();
  }

  private static String tableAsJson(LoggedFile file) {
    return PlainText.json(Column.of(file.table(), Column.Kind.RECORD, file.columns()).toPlain());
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
    in.seek(offset);
    Column table = Column.parse(JsonValue.parse(text(in)));
    Map<String, Object> partition = new HashMap<>();
    for (Column column : table.children()) {
      JsonValue text = texts.get(column.name());
      if (text != null) {
        partition.put(
            column.name(), text.isNull() ? null : TEXT.convert(text.asString(), column.kind()));
      }
    }
    return new LoggedFile(table.name(), table.children(), partition);
  }

  private static String text(RandomAccessFile in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new String(bytes, UTF_8);
  }
}
