package dev.troupe.app.gfs.cli;

import static dev.troupe.app.TextTable.count;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.gfs.CheckedFiles;
import dev.troupe.gfs.FileHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Sums up the steps of {@code gfs fsck}, and keeps a bounded number of the worst files. */
final class FsckReport {
  private final int limit;
  private final List<FileHealth> unreadable = new ArrayList<>();
  private final List<FileHealth> atRisk = new ArrayList<>();
  private long files;
  private long chunks;
  private long unhealthy;
  private long lost;
  private long unavailable;
  private long underReplicated;
  private long misplaced;

  FsckReport(int limit) {
    this.limit = limit;
  }

  long files() {
    return files;
  }

  void add(CheckedFiles step) {
    files += step.files();
    chunks += step.chunks();
    for (FileHealth file : step.unhealthy()) {
      unhealthy++;
      lost += file.lost();
      unavailable += file.unavailable();
      underReplicated += file.underReplicated();
      misplaced += file.misplaced();
      List<FileHealth> kind = file.lost() + file.unavailable() > 0 ? unreadable : atRisk;
      if (kind.size() < limit) {
        kind.add(file);
      }
    }
  }

  List<FileHealth> named() {
    return Stream.concat(unreadable.stream(), atRisk.stream()).limit(limit).toList();
  }

  int exitCode() {
    if (lost + unavailable > 0) {
      return ExitCode.DEGRADED;
    }
    return unhealthy > 0 ? ExitCode.AT_RISK : ExitCode.OK;
  }

  static String line(FileHealth file) {
    return "%s: of %s, %s%s"
        .formatted(
            file.path(),
            count(file.chunks(), "chunk"),
            faults(file.lost(), file.unavailable(), file.underReplicated(), file.misplaced()),
            file.lastOn().isEmpty() ? "" : "; last on " + String.join(", ", file.lastOn()));
  }

  List<String> summary(String path) {
    List<String> lines = new ArrayList<>();
    if (unhealthy > limit) {
      lines.add(count(unhealthy - limit, "more file") + " beyond --limit");
    }
    String found =
        unhealthy == 0
            ? "healthy"
            : faults(lost, unavailable, underReplicated, misplaced)
                + " in "
                + count(unhealthy, "file");
    lines.add(
        "checked %s with %s in %s: %s"
            .formatted(count(files, "file"), count(chunks, "chunk"), path, found));
    return lines;
  }

  private static String faults(long... counts) {
    List<String> names = List.of("lost", "unavailable", "under-replicated", "misplaced");
    List<String> all = new ArrayList<>();
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        all.add(String.format(Locale.ROOT, "%,d %s", counts[i], names.get(i)));
      }
    }
    return String.join(", ", all);
  }

  void write(ObjectNode json) {
    json.put("healthy", unhealthy == 0)
        .put("files", files)
        .put("chunks", chunks)
        .put("lost", lost)
        .put("unavailable", unavailable)
        .put("underReplicated", underReplicated)
        .put("misplaced", misplaced)
        .put("unhealthyFiles", unhealthy)
        .set("named", Json.MAPPER.valueToTree(named()));
  }
}
