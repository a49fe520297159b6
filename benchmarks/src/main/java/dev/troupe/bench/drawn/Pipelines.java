package dev.troupe.bench.drawn;

import dev.troupe.bench.drawn.Steps.Measure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/** Draws a pipeline over a table: perhaps a filter and a map, and then its main operator. */
final class Pipelines {

  /** The main operators. */
  enum Shape {
    SELECT,
    AGGREGATE,
    DISTINCT_COUNT,
    DISTINCT,
    TOP,
    FIRST_ROWS,
    RANK,
    JOIN,
    SORT
  }

  /**
   * A filter keeps about so many rows of a work that sorts or writes them all, to bound its time.
   */
  private static final int MAX_WRITTEN = 2_000_000;

  private final Dice dice;
  private final Catalog catalog;
  private final Input table;
  private final Column id;
  private Relation rows;
  private Steps steps;

  Pipelines(Dice dice, Catalog catalog, Input table) {
    this.dice = dice;
    this.catalog = catalog;
    this.table = table;
    this.id = table.columns.get(0);
  }

  Work draw(Shape shape) {
    switch (shape) {
      case SELECT -> begin(true, true, List.of(id), any(dice.between(2, 5), c -> true));
      case AGGREGATE -> aggregate();
      case DISTINCT_COUNT -> distinctCount();
      case DISTINCT -> distinct();
      case TOP, SORT -> ordered(shape == Shape.TOP);
      case FIRST_ROWS, RANK -> withinGroups(shape == Shape.RANK);
      case JOIN -> join();
    }
    Format format = dice.oneOf(Format.PARQUET, Format.PARQUET, Format.CSV, Format.JSON_LINES);
    return rows.write(format, shape == Shape.TOP || shape == Shape.SORT);
  }

  /** Up to so many columns besides {@code id} and {@code ref}. */
  private List<Column> any(int count, Predicate<Column> fits) {
    List<Column> drawn = dice.shuffled(table.columns.subList(2, table.columns.size()));
    return drawn.stream().filter(fits).limit(count).toList();
  }

  /** The first key has few, several or many values, each as likely. */
  private List<Column> keys(int count) {
    List<Column> keys = new ArrayList<>(dice.shuffled(table.columns.subList(2, 5)).subList(0, 1));
    keys.addAll(
        any(count - 1, c -> c.values() <= 3_000 && c.type() != Type.DOUBLE && !keys.contains(c)));
    return keys;
  }

  private List<Column> numbers(int count, List<Column> keys) {
    return any(count, c -> c.type().isNumber() && !keys.contains(c));
  }

  private boolean areMany(List<Column> keys) {
    return keys.stream().mapToDouble(Column::values).reduce(1, (a, b) -> a * b) > table.rows / 2.0;
  }

  /**
   * Reads just the columns that the work needs, filters them, and perhaps maps one of the others.
   */
  private void begin(boolean keepsRows, boolean filtered, List<Column> fixed, List<Column> others) {
    double max = keepsRows ? (double) catalog.scaled(MAX_WRITTEN) / table.rows : 1;
    double share = Math.min(max, dice.oneOf(0.05, 0.3, 0.6, 0.9));
    boolean text = dice.chance(0.35);
    Column tested =
        any(1, c -> text ? c.type() == Type.TEXT : c.type().rises() && c.values() >= 100).get(0);
    boolean filters = dice.chance(0.5) || filtered || max < 1;
    var read = new LinkedHashSet<>(fixed);
    read.addAll(others);
    if (filters) {
      read.add(tested);
    }
    rows = new Relation(table, List.copyOf(read));
    steps = new Steps(dice, rows);
    if (filters && text) {
      steps.search(tested);
    } else if (filters) {
      steps.range(tested, share);
    }
    if (dice.chance(0.35)) {
      steps.map(dice.among(others));
    }
  }

  private List<Column> now(List<Column> columns) {
    return columns.stream().map(rows::now).toList();
  }

  private static List<Column> both(List<Column> these, List<Column> those) {
    List<Column> all = new ArrayList<>(these);
    all.addAll(those);
    return all;
  }

  private void aggregate() {
    List<Column> keys = dice.chance(0.15) ? List.of() : keys(dice.oneOf(1, 1, 2));
    List<Column> numbers = numbers(dice.between(1, 4), keys);
    begin(areMany(keys), false, List.of(), both(keys, numbers));
    summarize(now(keys), numbers);
  }

  private void summarize(List<Column> keys, List<Column> numbers) {
    List<Measure> measures = new ArrayList<>(List.of(Steps.count()));
    now(numbers).forEach(number -> measures.add(steps.measure(number)));
    steps.aggregate(keys, measures);
  }

  private void distinctCount() {
    List<Column> keys = dice.chance(0.25) ? List.of() : keys(1);
    List<Column> counted = any(1, c -> c.values() > 2 && !keys.contains(c));
    begin(areMany(both(keys, counted)), false, keys, counted);
    steps.aggregate(keys, List.of(Steps.count(), steps.countDistinct(rows.now(counted.get(0)))));
  }

  private void distinct() {
    List<Column> keys = keys(2);
    begin(areMany(keys), false, List.of(), keys);
    String names = Column.list(keys, Column::name);
    String java = "map(r -> new @(" + Column.list(keys, Steps::value) + ")).distinct()";
    rows.step("distinct" + Steps.by(keys), java, "SELECT DISTINCT " + names + " FROM @", now(keys));
  }

  private void ordered(boolean top) {
    List<Column> columns = any(dice.between(1, 4), c -> true);
    begin(!top, false, List.of(id), columns);
    Code order = steps.order(columns.get(0), id);
    String sql = "SELECT * FROM @ " + order.sql();
    if (top) {
      int count = dice.oneOf(10, 100, 1_000);
      rows.step(
          "top " + count, "top(" + count + ", " + order.java() + ")", sql + " LIMIT " + count);
    } else {
      rows.step("sort" + Steps.by(columns.subList(0, 1)), "sort(" + order.java() + ")", sql);
    }
  }

  private void withinGroups(boolean rank) {
    List<Column> keys = keys(1);
    List<Column> columns = any(dice.between(1, 3), c -> !keys.contains(c));
    begin(true, false, both(List.of(id), keys), columns);
    Code order = steps.order(columns.get(0), id);
    String numbered =
        "SELECT *, row_number() OVER (PARTITION BY %s %s) AS place FROM @"
            .formatted(keys.get(0).name(), order.sql());
    if (rank) {
      String values = Column.list(rows.columns(), Steps::value);
      rows.step(
          "row numbers" + Steps.by(keys),
          steps.groupBy(keys)
              + "rowNumber("
              + order.java()
              + ", (r, n) -> new @("
              + values
              + ", n))",
          numbered,
          both(rows.columns(), List.of(Column.of("place", Type.LONG, false))));
    } else {
      int count = dice.oneOf(1, 1, 3);
      String names = Column.list(rows.columns(), Column::name);
      rows.step(
          "first " + count + Steps.by(keys),
          steps.groupBy(keys) + "top(" + count + ", " + order.java() + ")",
          "SELECT " + names + " FROM (" + numbered + ") w WHERE place <= " + count);
    }
  }

  private void join() {
    Column ref = table.columns.get(1);
    boolean summed = dice.chance(0.6);
    List<Column> columns = summed ? numbers(2, List.of()) : any(3, c -> true);
    begin(!summed, false, List.of(ref), columns);
    boolean labelled = steps.join(ref, catalog.lookup(table));
    if (summed) {
      summarize(List.of(labelled ? rows.columns().get(rows.columns().size() - 1) : ref), columns);
    }
  }
}
