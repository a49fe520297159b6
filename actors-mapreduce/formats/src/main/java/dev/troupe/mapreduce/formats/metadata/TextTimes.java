package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.PlainText;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Troupe's own note, which tells the strings that are times of day, as in {@code {"opens": true,
 * "breaks": {"element": true}}}. Spark refuses a whole file that has Parquet's type for them.
 */
public final class TextTimes {
  public static final String KEY = "troupe.times";

  private TextTimes() {}

  /** Empty if the columns have no time of day. */
  public static Optional<String> note(List<Column> columns) {
    Map<String, Object> times = within(Column.of("", Kind.RECORD, columns));
    return times.isEmpty() ? Optional.empty() : Optional.of(PlainText.json(times));
  }

  private static Map<String, Object> within(Column column) {
    Map<String, Object> times = new LinkedHashMap<>();
    for (int i = 0; i < column.children().size(); i++) {
      Column child = column.child(i);
      String name =
          switch (column.kind()) {
            case LIST -> Meaning.ELEMENT;
            case MAP -> i == 0 ? Meaning.KEY : Meaning.VALUE;
            default -> child.name();
          };
      Map<String, Object> inner = within(child);
      if (child.kind() == Kind.TIME || !inner.isEmpty()) {
        times.put(name, inner.isEmpty() ? true : inner);
      }
    }
    return times;
  }

  static Meaning of(JsonValue note) {
    if (note.plain() instanceof Map) {
      return Meaning.ofParts(name -> of(note.get(name)));
    }
    return Meaning.ofScalars(
        stored ->
            !note.isNull() && stored.is(Kind.STRING)
                ? StoredType.STRING.map(Kind.TIME, text -> LocalTime.parse((String) text))
                : stored);
  }
}
