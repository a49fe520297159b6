package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.FileFacts;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.TypeNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.Type;

/**
 * Gathers the notes of Arrow, pandas and GeoParquet for {@link KeptNotes}. The files must agree on
 * what their values mean. For the rest the first one counts, as it does for those programs.
 */
public final class GatheredNotes implements TypeNotes {
  static final String GEO = "geo";

  private static final String COLUMNS = "columns";
  private static final String INDEX = "index_columns";
  private static final String SHAPES = "geometry_types";

  /** A value, and the first file that has it. */
  private record Noted(String file, Object value) {}

  private final String table;
  private final boolean forNewRows;
  private final Map<String, Noted> meanings = new HashMap<>();
  private final Map<String, Noted> fields = new TreeMap<>();
  private final Map<String, Noted> notes = new TreeMap<>();
  private final Set<String> shapes = new HashSet<>();
  private String geoOfAnyShapes;

  public GatheredNotes(String table, boolean forNewRows) {
    this.table = table;
    this.forNewRows = forNewRows;
  }

  @Override
  public void add(String file, FileFacts facts) {
    Map<String, String> own = facts.notes();
    try {
      if (own.containsKey(ArrowSchema.KEY)) {
        addArrow(file, ArrowSchema.schema(own.get(ArrowSchema.KEY)));
      }
      if (own.containsKey(PandasTypes.KEY)) {
        addPandas(file, JsonValue.parse(own.get(PandasTypes.KEY)), facts);
      }
      shapes.add(own.containsKey(GEO) ? addGeo(file, JsonValue.parse(own.get(GEO))) : "");
    } catch (InvalidJobException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new InvalidJobException(file + " is damaged: its metadata makes no sense", e);
    }
  }

  private void addArrow(String file, Schema schema) {
    Map<String, ArrowField> all = new TreeMap<>();
    Set<String> columns = new HashSet<>();
    for (int i = 0; i < schema.fieldsLength(); i++) {
      columns.add(schema.fields(i).name());
      ArrowField.addAll(schema.fields(i).name(), schema.fields(i), all);
    }
    all.forEach(
        (path, field) -> {
          String obstacle = obstacle(field, columns.contains(path));
          if (!obstacle.isEmpty()) {
            throw refusal("%s has the column %s as %s".formatted(file, path, obstacle));
          }
          agree("the column " + path, file, field.meaning());
          keepFirst(fields, path, file, field.toPlain());
        });
  }

  /** Other types that Troupe would change show in the types of Parquet, and are refused there. */
  private String obstacle(ArrowField field, boolean outermost) {
    if (field.ordered() && !field.isEnum()) {
      return "an ordered category, whose order a new file would lose";
    } else if (field.isNarrow() && !outermost) {
      return "a category of few values within another column, which Troupe does not write";
    } else if ("pandas.interval".equals(field.metadata().get("ARROW:extension:name"))) {
      return "an interval of pandas, which Troupe does not write";
    } else if (forNewRows && (field.isEnum() || field.type() == Type.FixedSizeList)) {
      return "an enum or a list of a fixed length, which new rows may not fit";
    }
    return "";
  }

  private void addPandas(String file, JsonValue note, FileFacts facts) {
    if (RangeIndex.of(note, List.of()).filter(range -> range.isData(facts.rows())).isPresent()) {
      throw refusal(
          file
              + " has pandas' index only as a range, which other rows would not fit (to_parquet stores it with index=True)");
    }
    // Any other range only numbers this file's rows, as pandas does anyway.
    List<Object> index =
        note.get(INDEX).asList().stream()
            .map(JsonValue::plain)
            .filter(String.class::isInstance)
            .toList();
    agree("pandas' index", file, index);
    List<Object> columns = new ArrayList<>();
    for (JsonValue column : note.get(COLUMNS).asList()) {
      String name = String.valueOf(column.get("name").plain());
      boolean category = "categorical".equals(column.get("pandas_type").plain());
      if (!facts.notes().containsKey(ArrowSchema.KEY)) {
        if (category && facts.types().containsKey(name)) {
          throw refusal(
              "%s has the column %s as a category of fastparquet, which Troupe does not write"
                  .formatted(file, name));
        }
        agree("pandas' column " + name, file, column.get("metadata").get("timezone").plain());
      }
      // Arrow's note tells a category. By this one, fastparquet would expect a single dictionary.
      Map<String, Object> kept = plain(column);
      if (category) {
        kept.putAll(Map.of("pandas_type", "object", "numpy_type", "object"));
        kept.put("metadata", null);
      }
      columns.add(kept);
    }
    Map<String, Object> kept = plain(note);
    kept.putAll(Map.of(INDEX, index, COLUMNS, columns));
    keepFirst(notes, PandasTypes.KEY, file, PlainText.json(kept));
  }

  /** Returns the shapes that the file has. Its bounds are optional, and would not stay true. */
  private String addGeo(String file, JsonValue note) {
    Map<String, Map<String, Object>> columns = new TreeMap<>();
    Map<String, Map<String, Object>> ofAnyShapes = new TreeMap<>();
    Map<String, Object> ownShapes = new TreeMap<>();
    note.get(COLUMNS)
        .asMap()
        .forEach(
            (name, column) -> {
              Map<String, Object> kept = plain(column);
              kept.remove("bbox");
              columns.put(name, new LinkedHashMap<>(kept));
              ownShapes.put(name, kept.put(SHAPES, List.of()));
              ofAnyShapes.put(name, kept);
            });
    agree("the geometries", file, ofAnyShapes);
    Map<String, Object> kept = plain(note);
    kept.put(COLUMNS, columns);
    if (keepFirst(notes, GEO, file, PlainText.json(kept))) {
      kept.put(COLUMNS, ofAnyShapes);
      geoOfAnyShapes = PlainText.json(kept);
    }
    return PlainText.json(ownShapes);
  }

  private static Map<String, Object> plain(JsonValue object) {
    Map<String, Object> fields = new TreeMap<>();
    object.asMap().forEach((name, value) -> fields.put(name, value.plain()));
    return fields;
  }

  /** Returns whether this file is the first so far. Files are added in any order. */
  private static boolean keepFirst(Map<String, Noted> all, String key, String file, Object value) {
    boolean first = !all.containsKey(key) || file.compareTo(all.get(key).file()) < 0;
    if (first) {
      all.put(key, new Noted(file, value));
    }
    return first;
  }

  private void agree(String subject, String file, Object value) {
    Noted other = meanings.putIfAbsent(subject, new Noted(file, value));
    if (other != null && !Objects.equals(other.value(), value)) {
      throw refusal(
          "%s and %s differ in what they note about %s: %s and %s"
              .formatted(other.file(), file, subject, shown(other.value()), shown(value)));
    }
  }

  private static String shown(Object value) {
    return BadValue.shortened(PlainText.json(value), 200);
  }

  private InvalidJobException refusal(String cause) {
    return new InvalidJobException(
        "%s, so nothing was changed; `mr convert --mode replace-all %s %<s` gives all files Troupe's types"
            .formatted(cause, table));
  }

  @Override
  public Optional<String> text() {
    Map<String, Object> kept = values(notes);
    if (forNewRows || shapes.size() > 1) {
      kept.replace(GEO, geoOfAnyShapes);
    }
    return fields.isEmpty() && kept.isEmpty()
        ? Optional.empty()
        : Optional.of(PlainText.json(List.of(values(fields), kept)));
  }

  private static Map<String, Object> values(Map<String, Noted> noted) {
    Map<String, Object> values = new TreeMap<>();
    noted.forEach((key, one) -> values.put(key, one.value()));
    return values;
  }
}
