package dev.troupe.mapreduce.task.rows;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.logged.LoggedFile;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.TypeInference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The columns and first rows of a table's file. The types of CSV and JSON are those of these rows.
 *
 * @param rows plain values by the names of their columns
 */
public record TableHead(List<Column> columns, List<Map<String, Object>> rows) {

  /** With the columns and rows of the table's next file. */
  public TableHead followedBy(TableHead next) {
    Column both =
        TypeInference.merge(
            Column.of("row", Column.Kind.RECORD, columns),
            Column.of("row", Column.Kind.RECORD, next.columns));
    return new TableHead(
        both.children(), Stream.concat(rows.stream(), next.rows.stream()).toList());
  }

  /**
   * Throws a {@code FaultException} if the file is no table, and an {@code InvalidJobException} for
   * a wrong parameter.
   */
  public static TableHead of(String path, RandomInput file, Map<String, String> parameters, int max)
      throws IOException {
    return of(path, file, Optional.empty(), parameters, max);
  }

  /** Likewise, for a file of which its table's log may know more. */
  public static TableHead of(
      String path,
      RandomInput file,
      Optional<LoggedFile> logged,
      Map<String, String> parameters,
      int max)
      throws IOException {
    JobSpec job =
        JobBuilder.describe(new Convert.Copy(), List.of(path), "", parameters, Optional.empty());
    Inputs.check(job);
    BadInput bad = new BadInput(path, job.skipBadRecords());
    Rows source =
        TableInput.whole(
            job, path, file, logged.map(LoggedFile::mapping).orElse(ColumnMapping.NONE), bad);
    Column type =
        Column.of(
            "row", Column.Kind.RECORD, logged.map(LoggedFile::columns).orElse(source.columns()));
    List<Map<String, Object>> rows = new ArrayList<>();
    try (RowReader reader =
        RowReader.of(AnyRow.class, source, path, logged, new Parameters(job.parameters()), bad)) {
      while (rows.size() < max && reader.next()) {
        AnyRow row = (AnyRow) reader.value();
        type = TypeInference.merge(type, row.type());
        rows.add(row.toMap());
      }
    }
    return new TableHead(
        rows.isEmpty() && logged.isEmpty() ? source.columns() : type.children(), rows);
  }
}
