package dev.troupe.app.preview;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The columns and first rows of a table in any file system, and their forms for a command. */
@InternalApi
public record FirstRows(TableHead head) {
  /** The most rows that a command shows. */
  public static final int MOST = 10_000;

  private static final int MOST_FILES = 100;
  private static final Pattern TOO_WIDE = Pattern.compile("(?s)^(.{60}).+");

  /**
   * Blocks, and throws a {@link FaultException} or an {@link InvalidJobException} if the path is no
   * table that can be read.
   *
   * @param parameters say how to read it, as for a job
   */
  public static FirstRows read(
      LogSource source, String path, Map<String, String> parameters, int rows) throws IOException {
    LoggedInput input = await(LoggedInput.of(source, List.of(path), parameters));
    TableHead head = new TableHead(List.of(), List.of());
    for (TableShape table : input.tables().values()) {
      head = head.followedBy(new TableHead(table.columns(), List.of()));
    }
    List<FileTree.Entry> files = input.listing().files();
    for (int i = 0; i < Math.min(MOST_FILES, files.size()) && head.rows().size() < rows; i++) {
      FileTree.Entry file = files.get(i);
      if (file.kind() == FileTree.Kind.RECORDS) {
        throw new InvalidJobException(file.path() + " has records; `gfs cat` prints it");
      }
      head =
          head.followedBy(
              TableHead.of(
                  file.path(),
                  new Ranges(source, file),
                  Optional.ofNullable(input.logged().get(file.path())),
                  parameters,
                  rows - head.rows().size()));
    }
    return new FirstRows(head);
  }

  static <T> T await(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException disk) {
        throw disk;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Adds {@code columns} and {@code rows}, for {@code --json}. */
  public void addTo(ObjectNode json) {
    ArrayNode columns = json.putArray("columns");
    head.columns()
        .forEach(
            column ->
                columns.addObject().put("name", column.name()).put("type", column.typeName()));
    ArrayNode rows = json.putArray("rows");
    head.rows().forEach(row -> rows.addRawValue(new RawValue(PlainText.json(row))));
  }

  /** The names, the types and then the rows, in aligned columns; none without a column. */
  public List<String> lines() {
    List<StringBuilder> lines =
        Stream.generate(StringBuilder::new)
            .limit(head.columns().isEmpty() ? 0 : head.rows().size() + 2L)
            .toList();
    for (Column column : head.columns()) {
      List<String> cells =
          new ArrayList<>(List.of(printable(column.name()), printable(column.typeName())));
      for (Map<String, Object> row : head.rows()) {
        String cell = printable(PlainText.of(row.get(column.name())));
        cells.add(TOO_WIDE.matcher(cell).replaceFirst("$1..."));
      }
      int width = cells.stream().mapToInt(String::length).max().orElseThrow() + 2;
      for (int i = 0; i < cells.size(); i++) {
        lines.get(i).append(cells.get(i)).append(" ".repeat(width - cells.get(i).length()));
      }
    }
    return lines.stream().map(line -> line.toString().stripTrailing()).toList();
  }

  /** A value must not steer the terminal. */
  private static String printable(String text) {
    return text.replace("\n", "\\n").replaceAll("\\p{Cc}", " ");
  }

  private record Ranges(LogSource source, FileTree.Entry file) implements RandomInput {
    private static final int PIECE = 1 << 20;

    @Override
    public long length() {
      return file.length();
    }

    @Override
    public void read(long offset, byte[] into, int at, int count) {
      for (int done = 0; done < count; ) {
        int length = Math.min(PIECE, count - done);
        System.arraycopy(piece(offset + done, length), 0, into, at + done, length);
        done += length;
      }
    }

    private byte[] piece(long start, int length) {
      Split range = new Split(file.path(), start, start + length, file.length(), file.fileId());
      try {
        byte[] bytes = await(source.read(range));
        if (bytes.length < length) {
          throw new IOException(file.path() + " has become shorter");
        }
        return bytes;
      } catch (IOException e) {
        throw FaultException.disk(e);
      } catch (RuntimeException e) {
        throw new FaultException(Fault.of(Fault.Kind.DISK, e.getMessage()), e);
      }
    }
  }
}
