package dev.troupe.mapreduce.task.rows;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.table.AnyRow;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Gives all columns of a file and its folders, as an {@link AnyRow} or as JSON. */
final class AnyRowReader extends RowReader {
  private final Type type;
  private final Scalars ofFolders = ofFolders();

  /** Has only the folders' values. */
  private AnyRow template;

  private List<UnaryOperator<Object>> scales;

  AnyRowReader(Type type, Rows rows, String path, Parameters parameters, BadInput bad) {
    super(rows, path, parameters, bad);
    this.type = type;
  }

  @Override
  void bind(List<Column> inFile, Scalars ofFile) {
    scales = inFile.stream().map(rows.scales()::restoring).toList();
    List<Column> columns = new ArrayList<>(inFile);
    List<Scalars> sources = new ArrayList<>(Collections.nCopies(inFile.size(), ofFile));
    List<Object> values = new ArrayList<>(Collections.nCopies(inFile.size(), null));
    Set<String> names = new HashSet<>();
    for (Column column : inFile) {
      if (!names.add(column.name())) {
        throw new BadValue("two columns have this name").in(column.name());
      }
    }
    Map<String, Column> noted = new LinkedHashMap<>();
    rows.declared().forEach(column -> noted.put(column.name(), column));
    columns.replaceAll(column -> noted.getOrDefault(column.name(), column));
    folders.forEach(
        (name, value) -> {
          if (names.stream().noneMatch(name::equalsIgnoreCase)) {
            columns.add(ofFolder(name, value, noted.remove(name)));
            sources.add(ofFolders);
            values.add(value);
          }
        });
    for (Column column : noted.values()) {
      if (column.isUntyped() && !names.contains(column.name())) {
        columns.add(column);
        sources.add(ofFile);
        values.add(null);
      }
    }
    template = new AnyRow(columns, sources, values.toArray());
  }

  /** The noted type, if any, holds unless the file was moved to a folder that does not fit it. */
  private Column ofFolder(String name, String value, Column noted) {
    try {
      if (noted != null && !noted.isUntyped()) {
        var unused = new Conversion(ofFolders, Conversion.Aim.FOUND).field(value, noted);
        return noted;
      }
    } catch (BadValue moved) {
      // Its value tells the type then.
    }
    return Column.of(name, Column.Kind.UNKNOWN);
  }

  @Override
  Object make(Object[] values) {
    AnyRow row = new AnyRow(template.columns(), template.sources(), template.values().clone());
    for (int i = 0; i < values.length; i++) {
      row.values()[i] = scales.get(i).apply(values[i]);
    }
    if (type == AnyRow.class) {
      return row;
    }
    String json = PlainText.json(row.toMap());
    return type == String.class ? json : JsonValue.parse(json);
  }
}
