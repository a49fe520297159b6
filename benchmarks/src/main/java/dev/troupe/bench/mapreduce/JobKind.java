package dev.troupe.bench.mapreduce;

import dev.troupe.bench.work.Work;
import java.nio.file.Path;
import java.util.List;

/** The jobs that are measured. */
public enum JobKind {
  /** How often each word is in a text. */
  WORD_COUNT("word count", JobInput.TEXT),
  /** Lines of 100 bytes, sorted. */
  SORT("sort", JobInput.LINES),
  /** A filtered sum by group over Parquet. */
  TABLE_SUM("table sum", JobInput.TABLES, "orders"),
  /** A join of two large tables that writes Parquet. */
  TABLE_JOIN("table join", JobInput.TABLES, "orders", "customers"),
  /** Eight aggregates of nearly all line items, in four groups. */
  Q1("q1", JobInput.TPCH, "lineitem"),
  /** The ten unshipped orders with the most revenue. */
  Q3("q3", JobInput.TPCH, "customer", "orders", "lineitem"),
  /** One sum of a fiftieth of the line items. */
  Q6("q6", JobInput.TPCH, "lineitem"),
  /** The twenty customers who have returned the most. */
  Q10("q10", JobInput.TPCH, "customer", "orders", "lineitem", "nation"),
  /** Twenty different small queries, one after the other. */
  HOUR("hour", JobInput.SMALL_TPCH, "customer", "orders", "lineitem", "nation");

  private final String label;
  private final JobInput input;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> tables;

  JobKind(String label, JobInput input, String... tables) {
    this.label = label;
    this.input = input;
    this.tables = List.of(tables);
  }

  /** Whether its input is a folder of tables. */
  public boolean readsTables() {
    return !tables.isEmpty();
  }

  /** Whether it asks the tables of TPC-H. */
  boolean isQuery() {
    return input == JobInput.TPCH || input == JobInput.SMALL_TPCH;
  }

  JobInput input() {
    return input;
  }

  /** The parts of an input that it reads, in the order in which Troupe's job takes them. */
  List<Path> partsOf(Path whole) {
    return readsTables() ? tables.stream().map(whole::resolve).toList() : List.of(whole);
  }

  /** As tables speak of it. */
  Work work() {
    return new Work(label, "MB");
  }

  /** As the command line names it. */
  @Override
  public String toString() {
    return label.replace(' ', '-');
  }
}
