package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnMapping.Field;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.parquet.format.SchemaElement;

/** Applies a table's {@link ColumnMapping} to the schema of one file. */
final class MappedSchema {
  /** Makes the function that finds a stored node's field among those of one record. */
  private final Function<List<Field>, Function<SchemaElement, Field>> finder;

  private MappedSchema(Function<List<Field>, Function<SchemaElement, Field>> finder) {
    this.finder = finder;
  }

  /** The schema with the table's names, and without the columns that the table has dropped. */
  static SchemaNode forReading(SchemaNode root, ColumnMapping mapping) throws IOException {
    if (mapping.isNone()) {
      return root;
    } else if (mapping.byId()
        && root.children().stream().noneMatch(column -> column.element().isSetField_id())) {
      throw new IOException("its columns lack the ids by which its table finds them");
    }
    MappedSchema schema =
        new MappedSchema(mapping.byId() ? MappedSchema::byId : MappedSchema::byStoredName);
    return root.with(root.name(), schema.fields(root, mapping.fields()));
  }

  /** Changes the elements of a new file's schema to the stored names, and gives them their ids. */
  static void store(SchemaNode root, ColumnMapping mapping) {
    if (!mapping.isNone()) {
      var unused = new MappedSchema(MappedSchema::storing).fields(root, mapping.fields());
    }
  }

  private static Function<SchemaElement, Field> byId(List<Field> fields) {
    Map<Integer, Field> ids = new HashMap<>();
    fields.forEach(field -> ids.put(field.id(), field));
    return element -> element.isSetField_id() ? ids.get(element.field_id) : null;
  }

  /** A file from before the table had a mapping may have its names in another case. */
  private static Function<SchemaElement, Field> byStoredName(List<Field> fields) {
    Map<String, Field> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.forEach(field -> names.put(field.stored(), field));
    return element -> names.get(element.name);
  }

  private static Function<SchemaElement, Field> storing(List<Field> fields) {
    Map<String, Field> names = new HashMap<>();
    fields.forEach(field -> names.put(field.name(), field));
    return element -> {
      Field field = names.get(element.name);
      if (field == null) {
        throw new InvalidJobException(
            "the table has column mapping and no column %s; add that with ALTER TABLE in Spark first"
                .formatted(element.name));
      }
      element.setName(field.stored()).setField_id(field.id());
      return field;
    };
  }

  private List<SchemaNode> fields(SchemaNode record, List<Field> fields) {
    Function<SchemaElement, Field> find = finder.apply(fields);
    List<SchemaNode> kept = new ArrayList<>();
    for (SchemaNode node : record.children()) {
      Field field = find.apply(node.element());
      if (field != null) {
        // A field that repeats is a list without a group around it.
        kept.add(node.with(field.name(), within(node, node.isRepeated() ? part(field, 0) : field)));
      }
    }
    return kept;
  }

  /** The children of a node that stores this field. */
  private List<SchemaNode> within(SchemaNode node, Field field) {
    if (node.isLeaf()) {
      return List.of();
    }
    SchemaNode inner = node.children().get(0);
    if (!node.isList() && !node.isMap()) {
      List<SchemaNode> kept = fields(node, field.children());
      return kept.isEmpty() ? List.of(inner.with(ColumnMapping.DROPPED, inner.children())) : kept;
    } else if (node.isList() && Assembly.isElement(inner, node)) {
      return List.of(inner.with(inner.name(), within(inner, part(field, 0))));
    }
    List<SchemaNode> parts = new ArrayList<>();
    for (SchemaNode part : inner.children()) {
      parts.add(part.with(part.name(), within(part, part(field, parts.size()))));
    }
    return List.of(inner.with(inner.name(), parts));
  }

  /** If the file has another type than the table, the reader of the rows reports that. */
  private static Field part(Field field, int index) {
    return index < field.children().size() ? field.children().get(index) : field;
  }
}
