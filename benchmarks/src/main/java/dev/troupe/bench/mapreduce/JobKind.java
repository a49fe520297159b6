package dev.troupe.bench.mapreduce;

import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Path;

/** The jobs that are measured. */
public enum JobKind {
  /** How often each word is in a text. */
  WORD_COUNT("word count"),
  /** Lines of 100 bytes, sorted. */
  SORT("sort"),
  /** A filtered sum by group over Parquet. */
  TABLE_SUM("table sum"),
  /** A join of two large tables that writes Parquet. */
  TABLE_JOIN("table join");

  private final String label;

  JobKind(String label) {
    this.label = label;
  }

  /** Whether its input is a folder of {@link Tables}. */
  public boolean readsTables() {
    return this == TABLE_SUM || this == TABLE_JOIN;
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

  /** Writes an input of about so many bytes. */
  void writeInput(Path file, long bytes) throws IOException {
    if (this == SORT) {
      LinesMaker.write(file, bytes);
    } else {
      TextMaker.write(file, bytes);
    }
  }
}
