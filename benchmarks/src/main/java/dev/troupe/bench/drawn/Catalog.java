package dev.troupe.bench.drawn;

import static dev.troupe.bench.drawn.Format.CSV;
import static dev.troupe.bench.drawn.Format.JSON_LINES;
import static dev.troupe.bench.drawn.Format.PARQUET;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The tables of a seed, which its works share.
 *
 * @param scale multiplies the rows of all but the small tables
 */
record Catalog(long seed, double scale) {

  /** Of the large tables, and likewise of the small ones. */
  static final List<Format> FORMATS = List.of(JSON_LINES, CSV, CSV, PARQUET, PARQUET, PARQUET);

  private static final int MIN_ROWS = 1_000;

  /** A table has about as many values as Spark reads in two seconds on two cores. */
  Input large(int number) {
    Format format = FORMATS.get(number);
    long cells =
        switch (format) {
          case PARQUET -> 90_000_000;
          case CSV -> 24_000_000;
          case JSON_LINES -> 14_000_000;
        };
    Dice dice = new Dice(seed, "large" + number);
    int width = dice.oneOf(8, 8, 10, 14, 24);
    return table("large" + number, dice, Layout.draw(dice, format), width, scaled(cells / width));
  }

  Input small(int number) {
    Dice dice = new Dice(seed, "small" + number);
    Layout layout = Layout.draw(dice, FORMATS.get(number));
    long rows = dice.magnitude(MIN_ROWS, 100_000);
    return table("small" + number, dice, layout, dice.oneOf(8, 12, 24), rows);
  }

  /** The table that the commands of {@code troupe table} change. */
  Input kept() {
    Layout layout = new Layout(PARQUET, "snappy", 32, false);
    return table("kept", new Dice(seed, "kept"), layout, 8, scaled(2_000_000));
  }

  /** Rows for the kept table, of which half are new. */
  Input corrections() {
    Input kept = kept();
    Layout layout = new Layout(PARQUET, "snappy", 1, false);
    long first = kept.rows - kept.rows / 10;
    return new Input("corrections", seed, layout, kept.columns, first, kept.rows / 5);
  }

  /** The table whose {@code id} a table's column {@code ref} names, though not in all rows. */
  Input lookup(Input table) {
    Dice dice = new Dice(seed, "lookup" + table.columns.size() + table.layout);
    long rows = table.columns.get(1).values() * 4 / 5;
    List<Column> columns =
        List.of(
            Column.of("id", Type.LONG, false),
            new Column("label", Type.NAME, dice.magnitude(5, 5_000), 1, 0, false),
            new Column("grade", Type.INT, 100, 1, 0, false));
    return new Input("lookup", seed, Layout.draw(dice, dice.among(FORMATS)), columns, 0, rows);
  }

  long scaled(long rows) {
    return Math.max(MIN_ROWS, Math.round(rows * scale));
  }

  /** Each table has three columns to group by, two numbers and a text, and more of any type. */
  private Input table(String name, Dice dice, Layout layout, int width, long rows) {
    List<Column> columns = new ArrayList<>();
    columns.add(new Column("id", Type.LONG, rows, 1, 0, false));
    columns.add(column(dice, "ref", Type.INT, 100 + rows / dice.oneOf(4, 10, 100, 3_000)));
    List<Type> keys = List.of(Type.NAME, Type.NAME, Type.LONG, Type.INT);
    columns.add(column(dice, "few", dice.among(keys), dice.magnitude(3, 100)));
    columns.add(
        column(dice, "several", dice.oneOf(Type.NAME, Type.DATE), dice.magnitude(100, 3_000)));
    columns.add(column(dice, "many", dice.among(keys), dice.magnitude(rows / 100, rows / 3)));
    columns.add(column(dice, "amount", dice.oneOf(Type.DECIMAL, Type.DOUBLE), 1_000_000));
    columns.add(
        column(dice, "units", dice.oneOf(Type.INT, Type.LONG), dice.magnitude(100, 99_999)));
    columns.add(column(dice, "note", Type.TEXT, dice.magnitude(1_000, 10_000_000)));
    while (columns.size() < width) {
      Type type = dice.oneOf(Type.values());
      long values = dice.magnitude(100, type == Type.DATE ? 3_000 : 1_000_000);
      String title = type.name().toLowerCase(Locale.ROOT) + columns.size();
      columns.add(column(dice, title, type, type == Type.FLAG ? 2 : values));
    }
    return new Input(name, seed, layout, columns, 0, rows);
  }

  private static Column column(Dice dice, String name, Type type, long values) {
    double missing = dice.oneOf(0.0, 0.0, 0.0, 0.0, 0.02, 0.3);
    return new Column(name, type, values, dice.oneOf(1, 1, 2, 6), missing, false);
  }
}
