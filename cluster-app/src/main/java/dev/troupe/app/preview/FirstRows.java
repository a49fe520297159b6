package dev.troupe.app.preview;

import static dev.troupe.mapreduce.task.logged.LogSource.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.app.TextTable;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.check.ParameterCheck;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.SourceFile;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.PlainText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The columns and first rows of a table in any file system, and their forms for a command.
 *
 * @param unreadFiles how many files come after those that were read
 */
public record FirstRows(TableHead head, int unreadFiles) {
  /** The most rows that a command shows. */
  public static final int MAX = 10_000;

  private static final Pattern TOO_WIDE = Pattern.compile("(?s)^(.{60}).+");

  /**
   * Blocks, and throws a {@link FaultException} or an {@link InvalidJobException} if the path is no
   * table that can be read.
   *
   * @param parameters say how to read it, as for a job
   */
  public static FirstRows read(
      LogSource source, String path, Map<String, String> parameters, int rows) throws IOException {
    return read(source, path, parameters, rows, Integer.MAX_VALUE);
  }

  /** Likewise from at most so many files. */
  static FirstRows read(
      LogSource source, String path, Map<String, String> parameters, int rows, int maxFiles)
      throws IOException {
    ParameterCheck.checkNames(Convert.class, parameters);
    LoggedInput input = await(LoggedInput.listed(source, List.of(path), parameters));
    ListingRules.checkComplete(input.listing(), parameters);
    TableHead head = new TableHead(List.of(), List.of());
    for (TableShape table : input.tables().values()) {
      head = head.followedBy(new TableHead(table.columns(), List.of()));
    }
    List<FileTree.Entry> files = input.listing().files();
    int read = 0;
    while (read < Math.min(maxFiles, files.size()) && head.rows().size() < rows) {
      FileTree.Entry file = files.get(read++);
      if (file.kind() == FileTree.Kind.RECORDS) {
        throw new InvalidJobException(file.path() + " has records; `gfs cat` prints it");
      }
      head =
          head.followedBy(
              TableHead.of(
                  file.path(),
                  new SourceFile(source, file.path(), file.length(), file.fileId()),
                  await(input.loaded(source, file)),
                  parameters,
                  rows - head.rows().size()));
    }
    return new FirstRows(head, files.size() - read);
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
    List<List<String>> lines = new ArrayList<>();
    lines.add(cells(column -> printable(column.name())));
    lines.add(cells(column -> printable(column.typeName())));
    for (Map<String, Object> row : head.rows()) {
      lines.add(
          cells(
              column ->
                  TOO_WIDE
                      .matcher(printable(PlainText.of(row.get(column.name()))))
                      .replaceFirst("$1...")));
    }
    return head.columns().isEmpty() ? List.of() : TextTable.of(lines).lines().toList();
  }

  private List<String> cells(Function<Column, String> text) {
    return head.columns().stream().map(text).toList();
  }

  /** A value must not steer the terminal. */
  private static String printable(String text) {
    return text.replace("\n", "\\n").replaceAll("\\p{Cc}", " ");
  }
}
