package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FileFacts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;

/** Makes the {@link FileFacts} of a footer that has kept its statistics. */
final class FooterFacts {
  private FooterFacts() {}

  static FileFacts of(Footer footer) {
    Map<String, String> types = new LinkedHashMap<>();
    Set<String> complete = new HashSet<>();
    for (SchemaNode column : footer.schema().children()) {
      addField(column.name(), column, types);
      if (column.definition() == 0
          || (column.isLeaf()
              && footer.groups().stream().allMatch(group -> lacksNone(group, column)))) {
        complete.add(column.name());
      }
    }
    List<String> columns = footer.schema().children().stream().map(SchemaNode::name).toList();
    return new FileFacts(footer.rows(), columns, types, complete, footer.metadata().notes());
  }

  private static boolean lacksNone(Footer.Group group, SchemaNode leaf) {
    var statistics = group.chunks().get(leaf.index()).statistics();
    return statistics != null && statistics.isSetNull_count() && statistics.null_count == 0;
  }

  private static void addField(String path, SchemaNode node, Map<String, String> types) {
    add(node.isRepeated() ? path + "[]" : path, node, types);
  }

  /** All layouts of a list give the same path. */
  private static void add(String path, SchemaNode node, Map<String, String> types) {
    if (node.isLeaf()) {
      types.put(path, type(node.element()));
      return;
    }
    SchemaNode inner = node.children().get(0);
    if (node.isList()) {
      add(path + "[]", Assembly.isElement(inner, node) ? inner : inner.children().get(0), types);
    } else if (node.isMap()) {
      for (int i = 0; i < inner.children().size(); i++) {
        addField(path + (i == 0 ? "[key]" : "[value]"), inner.children().get(i), types);
      }
    } else {
      node.children().forEach(field -> addField(path + "." + field.name(), field, types));
    }
  }

  /** Writers name a type in the old way, in the new way, or in both. */
  private static String type(SchemaElement leaf) {
    LogicalType logical = leaf.isSetLogicalType() ? leaf.logicalType : new LogicalType();
    Column column = LeafType.of(leaf).column();
    if (column.kind() == Column.Kind.DECIMAL
        && !logical.isSetINTEGER()
        && leaf.converted_type != ConvertedType.UINT_64) {
      return "DECIMAL(%s,%s)".formatted(column.precision(), column.scale());
    }
    String name = leaf.isSetConverted_type() ? leaf.converted_type.name() : "";
    if (logical.isSetINTEGER()) {
      name = (logical.getINTEGER().isSigned ? "INT_" : "UINT_") + logical.getINTEGER().bitWidth;
    } else if (logical.isSetTIMESTAMP()) {
      name =
          (logical.getTIMESTAMP().isAdjustedToUTC ? "TIMESTAMP_" : "LOCAL_TIMESTAMP_")
              + logical.getTIMESTAMP().unit.getSetField();
    } else if (logical.isSetTIME()) {
      name = "TIME_" + logical.getTIME().unit.getSetField();
    } else if (logical.isSet()) {
      name = logical.getSetField().name();
    }
    return switch (name) {
      case "", "INT_32", "INT_64" -> leaf.type.name();
      case "UTF8" -> "STRING";
      default -> name;
    };
  }
}
