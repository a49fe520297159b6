package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.TypeNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The {@link GatheredNotes} of a table's old files, as the writer of a new one takes them. */
public final class KeptNotes {
  private final Map<String, ArrowField> fields = new HashMap<>();
  private final Map<String, String> others = new TreeMap<>();

  private KeptNotes(JsonValue json) {
    json.get(0).asMap().forEach((path, field) -> fields.put(path, ArrowField.parse(field)));
    json.get(1).asMap().forEach((key, note) -> others.put(key, note.asString()));
  }

  /** Empty if the job has none. */
  public static Optional<KeptNotes> of(Parameters parameters) throws IOException {
    if (!parameters.asMap().containsKey(SideFiles.PREFIX + TypeNotes.SIDE_FILE)) {
      return Optional.empty();
    }
    String text = Files.readString(SideFiles.find(parameters, TypeNotes.SIDE_FILE));
    return Optional.of(new KeptNotes(JsonValue.parse(text)));
  }

  /** By their keys, for a file that stores these columns. */
  public Map<String, String> notes(List<Column> stored, boolean nanos) {
    Map<String, String> all = new TreeMap<>(others);
    if (!fields.isEmpty()) {
      all.put(ArrowSchema.KEY, new ArrowSchemaWriter(fields, nanos).note(stored, others));
    }
    return all;
  }

  /** Whether the column is a category, or has one within it. */
  public boolean hasCategory(String column) {
    return fields.entrySet().stream()
        .filter(field -> field.getValue().indexBits() > 0)
        .map(Map.Entry::getKey)
        .anyMatch(path -> (path + ".").startsWith(column + ".") || path.startsWith(column + "["));
  }

  /** Refuses a file that gets more values in a category than readers could number. */
  public RowWriter checking(List<Column> columns, RowWriter out) {
    Map<Integer, Set<String>> categories = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      if (fields.getOrDefault(columns.get(i).name(), ArrowField.PLAIN).isNarrow()) {
        categories.put(i, new HashSet<>());
      }
    }
    return new RowWriter() {
      @Override
      public void write(Object[] row) throws IOException {
        categories.forEach(
            (i, values) -> {
              if (row[i] != null && values.add(PlainText.of(row[i]))) {
                checkSpace(columns.get(i).name(), values.size());
              }
            });
        out.write(row);
      }

      @Override
      public void close() throws IOException {
        out.close();
      }
    };
  }

  private void checkSpace(String column, int values) {
    ArrowField field = fields.get(column);
    int max = (1 << (field.indexBits() - (field.signed() ? 1 : 0))) - 1;
    if (values > max) {
      throw new BadValue(
              "it is a category of at most %s values in a file; `mr convert --mode replace-all TABLE TABLE` makes it a plain column"
                  .formatted(max))
          .in(column);
    }
  }
}
