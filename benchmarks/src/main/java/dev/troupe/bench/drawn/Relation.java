package dev.troupe.bench.drawn;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A query that grows step by step, as a pipeline and in SQL. */
final class Relation {
  private final List<Input> inputs = new ArrayList<>();
  private final List<String> records = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final List<String> titles = new ArrayList<>();
  private List<Column> columns;
  private String row;
  private String sql;

  /** Reads some columns of a table. */
  Relation(Input input, List<Column> read) {
    steps.add(read(input, read));
    columns = read;
    row = "Row0";
    sql = "SELECT " + Column.list(read, Column::name) + " FROM t0";
  }

  /** Adds an input, and returns the Java that reads it. */
  String read(Input input, List<Column> read) {
    inputs.add(input);
    return "in.read(" + (inputs.size() - 1) + ", " + declare(read) + ".class)";
  }

  /** Declares a record, and returns its name. */
  String declare(List<Column> components) {
    String name = "Row" + records.size();
    records.add("  record " + name + "(" + Column.list(components, Column::component) + ") {}\n");
    return name;
  }

  List<Column> columns() {
    return columns;
  }

  /** The column of that name as it is now. */
  Column now(Column column) {
    return columns.stream().filter(c -> c.name().equals(column.name())).findFirst().orElseThrow();
  }

  /** The method reference to a column. */
  String reference(Column column) {
    return row + "::" + column.name();
  }

  /** A step that keeps the columns. Its SQL has {@code @} for the rows so far. */
  void step(String title, String java, String query) {
    titles.add(title);
    steps.add(java);
    sql = query.replace("@", "(" + sql + ") q");
  }

  /** A step to new columns. Its Java has {@code @} for their record. */
  void step(String title, String java, String query, List<Column> next) {
    row = declare(next);
    columns = next;
    step(title, java.replace("@", row), query);
  }

  Work write(Format format, boolean ordered) {
    String source =
        """
        import dev.troupe.mapreduce.pipeline.*;

        // %s
        public class Drawn extends Query {
        %s
          public Output define(Inputs in) {
            return %s
                .write(%s);
          }
        }
        """
            .formatted(sql, String.join("", records), String.join("\n        .", steps), format);
    return Work.ofQuery(
        String.join(", ", titles),
        inputs,
        true,
        Map.of("Drawn.java", source),
        List.of("mr", "run", Work.FILES + "/Drawn.java"),
        sql,
        new Outcome(format, columns, ordered));
  }
}
