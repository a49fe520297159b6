package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.Constraints;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;

/**
 * Sums up the row groups of a file that a job has written.
 *
 * @param columns those that are not nested, by name
 * @param constraints those that its footer promises
 */
public record FileStatistics(long rows, Map<String, OfColumn> columns, Constraints constraints) {

  /** The least and the greatest plain value are both null if they are unknown. */
  public record OfColumn(long missing, Object least, Object greatest) {}

  /** Needs only the file's footer. */
  public static FileStatistics of(RandomInput file, ColumnMapping mapping) throws IOException {
    Footer footer = Footer.withStatistics(file, mapping);
    Map<String, OfColumn> columns = new LinkedHashMap<>();
    for (SchemaNode node : footer.schema().children()) {
      if (node.isLeaf()) {
        columns.put(node.name(), ofColumn(node, footer.groups()));
      }
    }
    Constraints constraints = new Constraints(new HashMap<>(), new HashSet<>(), new HashMap<>());
    JsonValue.parse(footer.metadata().notes().getOrDefault(Constraints.NOTE, "{}"))
        .asMap()
        .forEach((path, max) -> constraints.lengths().put(path, (int) max.asLong()));
    footer.schema().children().forEach(node -> addConstraints(node.name(), node, constraints));
    return new FileStatistics(footer.rows(), columns, constraints);
  }

  private static void addConstraints(String path, SchemaNode node, Constraints found) {
    SchemaElement element = node.element();
    if (element.repetition_type == FieldRepetitionType.REQUIRED) {
      found.notNull().add(path);
    }
    if (element.isSetLogicalType() && element.logicalType.isSetINTEGER()) {
      found.bits().put(path, (int) element.logicalType.getINTEGER().bitWidth);
    }
    (node.isList() || node.isMap() ? node.children().get(0) : node)
        .children()
        .forEach(child -> addConstraints(path + "." + child.name(), child, found));
  }

  private static OfColumn ofColumn(SchemaNode leaf, List<Footer.Group> groups) {
    boolean known = true;
    long missing = 0;
    List<byte[]> bounds = new ArrayList<>();
    for (Footer.Group group : groups) {
      Statistics stored = group.chunks().get(leaf.index()).statistics();
      missing += stored.null_count;
      if (stored.isSetMin_value() && stored.isSetMax_value()) {
        bounds.addAll(List.of(stored.getMin_value(), stored.getMax_value()));
      } else if (stored.null_count < group.rows()) {
        known = false;
      }
    }
    if (!known || bounds.isEmpty()) {
      return new OfColumn(missing, null, null);
    }
    Comparator<byte[]> order =
        leaf.element().type == Type.BYTE_ARRAY
            ? Arrays::compareUnsigned
            : (one, other) -> RowFilter.compare(value(leaf, one), value(leaf, other));
    return new OfColumn(
        missing,
        value(leaf, Collections.min(bounds, order)),
        value(leaf, Collections.max(bounds, order)));
  }

  private static Object value(SchemaNode leaf, byte[] bytes) {
    StoredType type = LeafType.of(leaf.element());
    return switch (leaf.element().type) {
      case BOOLEAN -> bytes[0] != 0;
      case BYTE_ARRAY -> Rows.text(bytes);
      case FIXED_LEN_BYTE_ARRAY, INT96 -> type.ofBytes().apply(bytes);
      case INT32, INT64, FLOAT, DOUBLE -> type.ofNumber().apply(number(bytes));
    };
  }

  private static long number(byte[] bytes) {
    ByteBuffer number = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return bytes.length == Integer.BYTES ? number.getInt() : number.getLong();
  }
}
