package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.tables.TpchTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The generated inputs. Works that have the same one share its files. */
enum JobInput {
  TEXT("word-count-%d.txt"),
  LINES("sort-%d.txt"),
  TABLES("tables-%d"),
  TPCH("tpch-%d"),
  SMALL_TPCH("tpch-%d");

  /** Has the size in it, which alone decides the bytes. */
  private final String file;

  JobInput(String file) {
    this.file = file;
  }

  Path whole(MapReducePlan plan) {
    return path(plan, size(plan));
  }

  /** The smaller input that warms a system up. */
  Path small(MapReducePlan plan) {
    return path(plan, size(plan) / MapReducePlan.SMALLER);
  }

  private Path path(MapReducePlan plan, long size) {
    return plan.inputs().resolve(file.replace("%d", Long.toString(size)));
  }

  private long size(MapReducePlan plan) {
    return switch (this) {
      case TEXT, LINES -> plan.bytes();
      case TABLES -> plan.rows();
      case TPCH -> plan.lineItems();
      case SMALL_TPCH -> plan.hourLineItems();
    };
  }

  /** Writes what the plan needs and an earlier call has not left. */
  void provide(MapReducePlan plan, Consumer<String> progress) throws IOException {
    provide(whole(plan), size(plan), progress);
    if (plan.method().has(Method.Figure.RESTED) && plan.method().warmUp() && this != SMALL_TPCH) {
      provide(small(plan), size(plan) / MapReducePlan.SMALLER, progress);
    }
  }

  private void provide(Path path, long size, Consumer<String> progress) throws IOException {
    if (Files.exists(path)) {
      return;
    }
    progress.accept("generating " + path);
    Path draft = Files.createDirectories(path.getParent()).resolve(path.getFileName() + ".part");
    Folders.delete(draft);
    switch (this) {
      case TEXT -> TextMaker.write(draft, size);
      case LINES -> LinesMaker.write(draft, size);
      case TABLES -> Tables.write(draft, size);
      case TPCH, SMALL_TPCH -> TpchTables.write(draft, size);
    }
    Files.move(draft, path);
  }
}
