package dev.troupe.bench.drawn;

import dev.troupe.bench.launch.Sources;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Draws the works that are no pipelines. */
record Commands(Dice dice, Catalog catalog) {
  private static final Sources SOURCES = new Sources("/mapreduce-jobs/drawn");
  private static final String DELTA = "delta.`" + Work.OUTPUT + "`";

  /** All systems infer the types. */
  Work convert(Input table) {
    List<Column> columns = table.columns.stream().map(Column::roundedIfDouble).toList();
    Outcome outcome = new Outcome(Format.PARQUET, columns, false);
    List<String> command = List.of("mr", "convert", "--to", "parquet");
    return Work.ofQuery(
        "convert", List.of(table), false, Map.of(), command, "SELECT * FROM t0", outcome);
  }

  /** Spark pipes its partitions through the same two scripts. */
  Work streaming() throws IOException {
    Input table = catalog.large(Catalog.FORMATS.indexOf(Format.JSON_LINES));
    Column key = key(table);
    String mapper = "map.py " + key.name();
    List<Column> columns =
        List.of(key, Column.of("n", Type.LONG, false), Column.of("units", Type.LONG, false));
    Work work =
        Work.ofQuery(
            "streaming in Python" + Steps.by(List.of(key)),
            List.of(table),
            true,
            Map.of("map.py", SOURCES.text("map.py"), "sum.py", SOURCES.text("sum.py")),
            List.of(
                "mr",
                "streaming",
                "--file=" + Work.FILES + "/map.py",
                "--file=" + Work.FILES + "/sum.py",
                "--mapper=python3 " + mapper,
                "--reducer=python3 sum.py " + key.name()),
            "SELECT "
                + key.name()
                + ", count(*) n, coalesce(sum(units), 0) units FROM t0 GROUP BY 1",
            new Outcome(Format.JSON_LINES, columns, false));
    List<String> pipe = List.of(Work.PIPE, table.path(), Work.OUTPUT, Work.FILES, key.name());
    return new Work(
        work.title(),
        work.inputs(),
        false,
        work.files(),
        work.troupe(),
        pipe,
        work.duckDb(),
        work.outcome());
  }

  /** Two jobs with mappers and reducers, which find how many groups have each size. */
  Work chain() throws IOException {
    Input table = catalog.large(dice.between(0, Catalog.FORMATS.size() - 1));
    Column key = key(table);
    String source =
        SOURCES.text("Sizes.java").replace("KEY", key.boxed()).replace("COLUMN", key.name());
    List<Column> columns =
        List.of(Column.of("key", Type.LONG, false), Column.of("value", Type.LONG, false));
    return Work.ofQuery(
        "chain of two jobs" + Steps.by(List.of(key)),
        List.of(table),
        true,
        Map.of("Sizes.java", source),
        List.of("mr", "run", Work.FILES + "/Sizes.java"),
        "SELECT n AS key, count(*) AS value FROM (SELECT count(*) n FROM t0 GROUP BY %s) q GROUP BY n"
            .formatted(key.name()),
        new Outcome(Format.PARQUET, columns, false));
  }

  private Column key(Input table) {
    return dice.among(table.columns.subList(2, 5));
  }

  Work delete() {
    Input table = catalog.kept();
    long end = table.rows * dice.between(5, 100) / 100;
    Column column = table.columns.get(1);
    String min = column.quantile(0.9).sql();
    String condition = "id < " + end + " AND ref >= " + min;
    return change(
        List.of(table),
        List.of("table", "delete", "--where=id<" + end, "--where=ref>=" + min, Work.OUTPUT),
        List.of(Work.SCRIPT, "DELETE FROM " + DELTA + " WHERE " + condition),
        "FROM t0 WHERE (" + condition + ") IS NOT TRUE");
  }

  Work upsert() {
    Input corrections = catalog.corrections();
    return change(
        List.of(catalog.kept(), corrections),
        List.of("table", "upsert", "--by=id", corrections.path(), Work.OUTPUT),
        List.of(
            Work.SCRIPT,
            corrections.sparkView("t1", true),
            "MERGE INTO "
                + DELTA
                + " t0 USING t1 ON t0.id = t1.id"
                + " WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED THEN INSERT *"),
        "FROM t0 ANTI JOIN t1 USING (id) UNION ALL FROM t1");
  }

  Work compact() {
    return change(
        List.of(catalog.kept()),
        List.of("table", "compact", Work.OUTPUT),
        List.of(Work.SCRIPT, "OPTIMIZE " + DELTA),
        "FROM t0");
  }

  private static Work change(
      List<Input> inputs, List<String> troupe, List<String> spark, String rows) {
    Outcome outcome = new Outcome(Format.PARQUET, inputs.get(0).columns, false);
    List<String> duckDb = Work.ofQuery("", inputs, true, Map.of(), troupe, rows, outcome).duckDb();
    String title = "table " + troupe.get(1) + "; Delta Lake, " + inputs.get(0);
    return new Work(title, inputs, true, Map.of(), troupe, spark, duckDb, outcome);
  }
}
