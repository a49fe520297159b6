package dev.troupe.app.table;

import static dev.troupe.app.TextTable.count;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.upkeep.RecordSource;
import dev.troupe.mapreduce.upkeep.Tables;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code table describe}. */
@Command(
    name = "describe",
    description = "Shows a table's columns, folders, rows, files and bytes, without a job.")
final class DescribeCommand extends TableBase {
  @Parameters(
      paramLabel = "TABLE",
      description = "Its folder; TABLE@v3 is a version of Delta Lake.")
  private String path;

  @Option(
      names = "--record",
      description = "Print only the Java record of its rows, for a job or a pipeline.")
  private boolean record;

  @Override
  void work(JobClient client, Tables tables) {
    Tables.Description found = tables.describe(client.resolve(path));
    TableState table = found.table();
    List<String> by = table.shape().partitionedBy();
    String source = RecordSource.of(table.path(), found.columns());
    result
        .put("table", table.path())
        .put("format", table.format())
        .put("version", orNull(table.version()));
    ArrayNode columns = result.putArray("columns");
    found
        .columns()
        .forEach(
            column ->
                columns
                    .addObject()
                    .put("name", column.name())
                    .put("type", typeOf(column))
                    .put("optional", column.optional()));
    by.forEach(result.putArray("foldersBy")::add);
    result
        .put("folders", found.folders())
        .put("rows", orNull(found.rows()))
        .put("files", table.files().size())
        .put("bytes", found.bytes())
        .put("record", source);
    if (record) {
      say(source);
      return;
    } else if (table.format().isEmpty()) {
      say(table.path() + " has no rows");
      return;
    }
    say(
        table.path()
            + ": "
            + table.format()
            + (table.hasLog() ? ", version " + table.version().getAsLong() : ""));
    say(
        (found.rows().isPresent() ? count(found.rows().getAsLong(), "row") + ", " : "")
            + count(table.files().size(), "file")
            + ", "
            + count(found.bytes(), "byte")
            + (by.isEmpty()
                ? ""
                : ", " + count(found.folders(), "folder") + " by " + String.join(", ", by)));
    say(
        found.columns().stream()
            .map(
                column ->
                    List.of(
                        "",
                        column.name(),
                        typeOf(column),
                        column.optional() ? "may be missing" : ""))
            .toList());
  }

  private static String typeOf(Column column) {
    return column.kind() == Column.Kind.DECIMAL
        ? "%s(%s,%s)".formatted(column.typeName(), column.precision(), column.scale())
        : column.typeName();
  }
}
