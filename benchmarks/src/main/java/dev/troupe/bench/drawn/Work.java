package dev.troupe.bench.drawn;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One drawn work, for each system. Its texts name folders by the placeholders below.
 *
 * @param changes whether it changes a copy of its first input in Delta Lake, which is then its
 *     output. DuckDB cannot, so it only computes the rows that the table must have
 * @param files the user's sources, by name
 * @param troupe the words of the command
 * @param spark a request: {@link #SCRIPT} and statements, or {@link #PIPE} and what it needs
 */
public record Work(
    String title,
    List<Input> inputs,
    boolean changes,
    Map<String, String> files,
    List<String> troupe,
    List<String> spark,
    List<String> duckDb,
    Outcome outcome) {

  /** The folder with the inputs' folders. */
  public static final String INPUTS = "$INPUTS";

  /** The folder with the user's sources. */
  public static final String FILES = "$FILES";

  /** The folder of the result. */
  public static final String OUTPUT = "$OUTPUT";

  /** A request of statements in SQL. */
  public static final String SCRIPT = "SCRIPT";

  /** A request of an input, an output, a mapper and a reducer. */
  static final String PIPE = "PIPE";

  /** One whose peers write the rows of a query, in which the inputs are t0 and t1. */
  static Work ofQuery(
      String title,
      List<Input> inputs,
      boolean typed,
      Map<String, String> files,
      List<String> command,
      String query,
      Outcome outcome) {
    List<String> troupe = new ArrayList<>(command);
    List<String> spark = new ArrayList<>(List.of(SCRIPT));
    List<String> duckDb = new ArrayList<>(List.of(SCRIPT));
    for (int i = 0; i < inputs.size(); i++) {
      troupe.add(inputs.get(i).path());
      spark.add(inputs.get(i).sparkView("t" + i, typed));
      duckDb.add(inputs.get(i).duckView("t" + i, typed));
    }
    troupe.add(OUTPUT);
    spark.add(outcome.sparkWriter(query));
    duckDb.add(outcome.duckWriter(query));
    String told = title + "; " + inputs.get(0) + " to " + outcome.format.sql;
    return new Work(told, inputs, false, files, troupe, spark, duckDb, outcome);
  }

  /** Puts folders in the place of the placeholders. */
  public static List<String> filled(
      List<String> texts, Object inputs, Object files, Object output) {
    return texts.stream()
        .map(text -> text.replace(INPUTS, inputs.toString()).replace(FILES, files.toString()))
        .map(text -> text.replace(OUTPUT, output.toString()))
        .toList();
  }
}
