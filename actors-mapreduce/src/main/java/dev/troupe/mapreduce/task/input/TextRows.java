package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.csv.CsvFields;
import dev.troupe.mapreduce.task.input.csv.CsvRowReader;
import dev.troupe.mapreduce.task.scan.CsvScanner;
import dev.troupe.mapreduce.task.scan.RowScanner;
import dev.troupe.mapreduce.task.scan.Scannable;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The rows of CSV or JSON. Their columns have names, but no declared types. */
abstract class TextRows implements Rows {
  private final RecordReader<Long, ?> reader;
  private List<Column> columns = List.of();
  Object[] values;

  /** Null if there is none. */
  RowScanner scanner;

  TextRows(RecordReader<Long, ?> reader) {
    this.reader = reader;
  }

  void name(List<?> names) {
    columns = names.stream().map(name -> Column.of((String) name, Column.Kind.UNKNOWN)).toList();
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public Long key() {
    return isScanned() ? Long.valueOf(scanner.offset()) : reader.key();
  }

  @Override
  public Object[] value() {
    return values;
  }

  @Override
  public String where() {
    return isScanned()
        ? new BadInput.Place(scanner.offset(), scanner.number()).with(scanner.row())
        : reader.where();
  }

  private boolean isScanned() {
    return scanner != null && scanner.hasCurrent();
  }

  @Override
  public long bytesRead() {
    return reader.bytesRead();
  }

  @Override
  public void close() {
    reader.close();
  }

  /** Without a header, the columns are the record's components in their order. */
  static final class Csv extends TextRows implements Scannable {
    private final CsvRowReader csv;
    private final List<String> components;
    private final List<String> missing;

    private final boolean onlyColumns;
    private final Parameters parameters;
    private CsvFields fields;

    /** Null unless it gives all values of the plain rows. */
    private CsvScanner ofValues;

    private boolean hadRow;
    private boolean headerAlone;

    /** Null if the user has named the missing values, or Troupe has written the file. */
    private final BadInput ofDump;

    Csv(CsvRowReader csv, JobSpec job, String path, BadInput bad) {
      super(csv);
      ofDump = job.parameters().containsKey("csv.null") || WrittenParts.isPart(path) ? null : bad;
      this.csv = csv;
      parameters = new Parameters(job.parameters());
      components = TableParameters.components(job).orElse(List.of());
      missing = TableParameters.names(job.parameters().getOrDefault("csv.null", ""));
      onlyColumns = TableParameters.wantsOnlyColumns(job);
    }

    @Override
    public boolean next() {
      return (ofValues != null && ofValues.next(values)) || nextOfAnyForm();
    }

    @Override
    public RowScanner scanner() {
      ofValues = null;
      return scanner;
    }

    private boolean nextOfAnyForm() {
      boolean first = !hadRow;
      hadRow = true;
      if (!csv.next()) {
        if (first) {
          values = new Object[csv.names().size()];
          nameColumns();
        }
        headerAlone = first && onlyColumns && values.length > 0;
        return headerAlone;
      }
      if (first) {
        fields = csv.fields(parameters);
        ofValues = csv.scanner(fields, missing, ofDump != null);
        scanner = ofValues;
      }
      values = fields.values(csv.value());
      if (values.length != columns().size()) {
        nameColumns();
      }
      for (int i = 0; i < values.length; i++) {
        if (missing.contains(values[i] == Quoted.EMPTY ? "" : values[i])) {
          values[i] = null;
        } else if (ofDump != null && "\\N".equals(values[i])) {
          throw ofDump.failure(
              where(),
              "PostgreSQL, MySQL and Hive write \\N for a missing value; -D csv.null='\\N' reads it so, and -D csv.null= as text");
        }
      }
      return true;
    }

    private void nameColumns() {
      List<String> names = csv.names().isEmpty() ? components : csv.names();
      name(
          IntStream.range(0, values.length)
              .mapToObj(
                  i ->
                      i < names.size() && !names.get(i).isEmpty()
                          ? names.get(i)
                          : "column" + (i + 1))
              .toList());
    }

    @Override
    public Long key() {
      return headerAlone ? Long.valueOf(HEADER_ALONE) : super.key();
    }

    @Override
    public Syntax syntax() {
      return csv.separator() == ',' ? Syntax.CSV : Syntax.CSV_WITHOUT_COMMAS;
    }
  }

  /** Each row has its own columns. */
  static final class Json extends TextRows implements Scannable {
    private final RecordReader<Long, JsonValue> lines;
    private final BadInput bad;
    private Object[] names;

    Json(RecordReader<Long, JsonValue> lines, BadInput bad) {
      super(lines);
      this.lines = lines;
      this.bad = bad;
    }

    @Override
    public boolean next() {
      while (lines.next()) {
        if (lines.value().plain() instanceof Map<?, ?> fields) {
          if (!Arrays.equals(names, fields.keySet().toArray())) {
            names = fields.keySet().toArray();
            name(Arrays.asList(names));
          }
          values = fields.values().toArray();
          return true;
        }
        bad.found(where(), "a row is one object of JSON" + BadInput.HOW_TO_SKIP);
      }
      return false;
    }

    @Override
    public RowScanner scanner() {
      scanner = lines instanceof JsonLinesReader ofLines ? ofLines.scanner() : null;
      return scanner;
    }

    @Override
    public Syntax syntax() {
      return Syntax.JSON;
    }
  }
}
