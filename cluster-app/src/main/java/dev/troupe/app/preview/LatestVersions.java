package dev.troupe.app.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The latest versions of a table of Delta Lake, as the beginnings of its log's entries have them.
 */
final class LatestVersions {
  private static final int MOST = 20;
  private static final int HEAD_BYTES = 256 << 10;

  /** The operation is empty if the entry does not name it. */
  record Version(long number, long millis, String operation) {}

  private LatestVersions() {}

  /** The newest first; none if the folder has no log. */
  static List<Version> of(NodeFiles files, String folder) throws IOException {
    String log = folder.replaceFirst("/?$", "/_delta_log");
    List<FileTree.Entry> entries =
        FirstRows.await(files.exists(log)) ? FirstRows.await(files.list(log)) : List.of();
    List<Version> versions = new ArrayList<>();
    for (int i = entries.size() - 1; i >= 0 && versions.size() < MOST; i--) {
      FileTree.Entry entry = entries.get(i);
      String name = PreviewRules.name(entry.path());
      if (name.matches("00\\d{18}\\.json")) {
        Map<?, ?> info = commitInfo(files, entry);
        versions.add(
            new Version(
                Long.parseLong(name.substring(0, name.indexOf('.'))),
                info.get("timestamp") instanceof Number time
                    ? time.longValue()
                    : entry.modifiedMillis(),
                info.get("operation") instanceof String operation ? operation : ""));
      }
    }
    return versions;
  }

  private static Map<?, ?> commitInfo(NodeFiles files, FileTree.Entry entry) throws IOException {
    long length = Math.min(entry.length(), HEAD_BYTES);
    byte[] head = FirstRows.await(files.read(new Split(entry.path(), 0, length, entry.length())));
    try {
      return new String(head, UTF_8)
          .lines()
          .filter(line -> line.startsWith("{\"commitInfo\""))
          .findFirst()
          .<Map<?, ?>>map(line -> (Map<?, ?>) JsonValue.parse(line).get("commitInfo").plain())
          .orElse(Map.of());
    } catch (RuntimeException cutOrDamaged) {
      return Map.of();
    }
  }
}
