package dev.troupe.bench.drawn;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Just enough of Delta Lake's log to give all systems the same table, and to read theirs. */
public final class DeltaLog {
  private static final ObjectMapper JSON = new ObjectMapper();

  private DeltaLog() {}

  /** Makes a table of Delta Lake of a folder that has an input's files of Parquet. */
  public static void write(Input input, Path folder) throws IOException {
    List<String> actions = new ArrayList<>();
    actions.add("{\"protocol\": {\"minReaderVersion\": 1, \"minWriterVersion\": 2}}");
    var schema =
        Map.of("type", "struct", "fields", input.columns.stream().map(DeltaLog::field).toList());
    actions.add(
        """
        {"metaData": {"id": "%s", "format": {"provider": "parquet", "options": {}}, \
        "schemaString": %s, "partitionColumns": [], "configuration": {}}}\
        """
            .formatted(
                UUID.randomUUID(), JSON.writeValueAsString(JSON.writeValueAsString(schema))));
    for (int file = 0; file < input.layout.files(); file++) {
      String name = input.layout.file(file);
      long from = input.firstIdOf(file);
      long to = input.firstIdOf(file + 1);
      String statistics =
          "{\"numRecords\": %s, \"minValues\": {\"id\": %s}, \"maxValues\": {\"id\": %s}}"
              .formatted(to - from, from, to - 1);
      actions.add(
          """
          {"add": {"path": "%s", "partitionValues": {}, "size": %s, "modificationTime": 0, \
          "dataChange": true, "stats": %s}}\
          """
              .formatted(
                  name, Files.size(folder.resolve(name)), JSON.writeValueAsString(statistics)));
    }
    Files.createDirectories(entry(folder, 0).getParent());
    Files.write(entry(folder, 0), actions);
  }

  private static Map<String, Object> field(Column column) {
    String type = column.type() == Type.LONG ? "long" : column.type().sql.toLowerCase(Locale.ROOT);
    return Map.of("name", column.name(), "type", type, "nullable", true, "metadata", Map.of());
  }

  static boolean isIn(Path folder) {
    return Files.exists(entry(folder, 0));
  }

  /** The files of the last version. */
  static Set<String> files(Path folder) throws IOException {
    Set<String> files = new TreeSet<>();
    for (int version = 0; Files.exists(entry(folder, version)); version++) {
      for (String line : Files.readAllLines(entry(folder, version))) {
        JsonNode action = JSON.readTree(line);
        files.remove(action.at("/remove/path").asText());
        if (action.has("add")) {
          files.add(action.at("/add/path").asText());
        }
      }
    }
    return files;
  }

  private static Path entry(Path folder, int version) {
    return folder.resolve(String.format(Locale.ROOT, "_delta_log/%020d.json", version));
  }
}
