package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;
import org.apache.pekko.annotation.InternalApi;

/**
 * Sums up the row groups of a file that a job has written.
 *
 * @param columns those that are not nested, by name
 */
@InternalApi
public record FileStatistics(long rows, Map<String, OfColumn> columns) {

  /** The least and the greatest plain value are both null if they are unknown. */
  @InternalApi
  public record OfColumn(long missing, Object least, Object greatest) {}

  /** Needs only the file's footer. */
  public static FileStatistics of(RandomInput file) throws IOException {
    Footer footer = Footer.withStatistics(file);
    Map<String, OfColumn> columns = new LinkedHashMap<>();
    for (SchemaNode node : footer.schema().children()) {
      if (node.isLeaf()) {
        columns.put(node.name(), ofColumn(node, footer.groups()));
      }
    }
    return new FileStatistics(footer.rows(), columns);
  }

  private static OfColumn ofColumn(SchemaNode leaf, List<Footer.Group> groups) {
    Type type = leaf.element().type;
    boolean known = type == Type.INT32 || type == Type.INT64 || type == Type.BYTE_ARRAY;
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
    bounds.sort(
        type == Type.BYTE_ARRAY
            ? Arrays::compareUnsigned
            : Comparator.comparingLong(FileStatistics::number));
    return new OfColumn(
        missing, value(leaf, bounds.get(0)), value(leaf, bounds.get(bounds.size() - 1)));
  }

  private static Object value(SchemaNode leaf, byte[] bytes) {
    StoredType type = LeafType.of(leaf.element());
    return leaf.element().type == Type.BYTE_ARRAY
        ? Rows.text(bytes)
        : type.ofNumber().apply(number(bytes));
  }

  private static long number(byte[] bytes) {
    ByteBuffer number = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    return bytes.length == Integer.BYTES ? number.getInt() : number.getLong();
  }
}
