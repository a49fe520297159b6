package dev.troupe.bench.drawn;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A generated table. Its first column is {@code id}, which numbers the rows. */
public final class Input {
  private final String name;
  private final long salt;
  final Layout layout;
  final List<Column> columns;
  final long firstId;
  final long rows;

  Input(String name, long seed, Layout layout, List<Column> columns, long firstId, long rows) {
    this.name = name;
    this.salt = Integer.toUnsignedLong((name + seed).hashCode());
    this.layout = layout;
    this.columns = List.copyOf(columns);
    this.firstId = firstId;
    this.rows = rows;
  }

  /** The name of its folder, which differs if its files do. */
  public String folder() {
    return name + "-" + Integer.toHexString(generator("").hashCode());
  }

  /** DuckDB's statements that write its files into a folder. */
  public List<String> generator(String folder) {
    List<Column> drawn = columns.subList(1, columns.size());
    String options = layout.duckOptions();
    List<String> statements = new ArrayList<>();
    for (int file = 0; file < layout.files(); file++) {
      statements.add(
          "COPY (SELECT id, %s FROM (SELECT id, %s FROM range(%s, %s) r(id))) TO '%s/%s' (%s)"
              .formatted(
                  Column.list(drawn, c -> c.type().value(c.name(), layout) + " AS " + c.name()),
                  Column.list(drawn, c -> number(c) + " AS " + c.name()),
                  firstIdOf(file),
                  firstIdOf(file + 1),
                  folder,
                  layout.file(file),
                  options));
    }
    return statements;
  }

  long firstIdOf(int file) {
    return firstId + rows * file / layout.files();
  }

  /** The number of a row's value, or NULL. */
  private String number(Column column) {
    long stream = 2L * columns.indexOf(column);
    String number =
        "floor(%s * pow(%s, %s))::BIGINT"
            .formatted(column.values(), fraction(stream), column.skew());
    return column.optional()
        ? "CASE WHEN %s >= %s THEN %s END".formatted(fraction(stream + 1), column.missing(), number)
        : number;
  }

  private String fraction(long stream) {
    return "((hash(id + %s) >> 11)::BIGINT / %s)"
        .formatted((salt << 20) + (stream << 54), 1L << 53);
  }

  /** The statement that opens it in DuckDB, with its types or with inferred ones. */
  String duckView(String view, boolean typed) {
    String reader =
        layout.format().duckReader("'" + path() + "/part*'", typed ? columns : List.of());
    return "CREATE OR REPLACE VIEW " + view + " AS FROM " + reader;
  }

  /** Likewise in Spark, which splits CSV unless it is told of line breaks. */
  String sparkView(String view, boolean typed) {
    String schema = "(" + Column.list(columns, c -> c.name() + " " + c.type().sql) + ")";
    String options = "path '%s', inferSchema %s".formatted(path(), !typed);
    if (layout.format() == Format.CSV && layout.lineBreaks()) {
      options += ", multiLine true";
    }
    return "CREATE OR REPLACE TEMPORARY VIEW %s %s %s"
        .formatted(view, typed ? schema : "", layout.format().sparkUsing(options));
  }

  String path() {
    return Work.INPUTS + "/" + folder();
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%s, %,d x %d", layout, rows, columns.size());
  }
}
