package dev.troupe.bench.mapreduce;

import dev.troupe.bench.tables.TpchTables;
import java.io.IOException;
import java.nio.file.Path;

/** The generated inputs. Works that have the same one share its files. */
enum JobInput {
  TEXT("word-count.txt"),
  LINES("sort.txt"),
  TABLES("tables"),
  TPCH("tpch");

  private final String file;

  JobInput(String file) {
    this.file = file;
  }

  Path whole(MapReducePlan plan) {
    return plan.folder().resolve(file);
  }

  /** The smaller input that warms a system up. */
  Path small(MapReducePlan plan) {
    return plan.folder().resolve("warm-up-" + file);
  }

  void write(MapReducePlan plan) throws IOException {
    long size =
        switch (this) {
          case TEXT, LINES -> plan.bytes();
          case TABLES -> plan.rows();
          case TPCH -> plan.lineItems();
        };
    write(whole(plan), size);
    if (plan.warmUp()) {
      write(small(plan), size / MapReducePlan.SMALLER);
    }
  }

  private void write(Path path, long size) throws IOException {
    switch (this) {
      case TEXT -> TextMaker.write(path, size);
      case LINES -> LinesMaker.write(path, size);
      case TABLES -> Tables.write(path, size);
      case TPCH -> TpchTables.write(path, size);
    }
  }
}
