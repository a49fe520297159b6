package dev.troupe.mapreduce.formats.parquet;

import java.util.List;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;

/** Describes a schema's physical types to the library's encoders and decoders. */
final class LibrarySchema {
  private LibrarySchema() {}

  static MessageType message(SchemaNode root) {
    return new MessageType(root.name(), fields(root));
  }

  private static List<Type> fields(SchemaNode group) {
    return group.children().stream()
        .map(
            node ->
                node.isLeaf()
                    ? primitive(node.element())
                    : new GroupType(repetition(node.element()), node.name(), fields(node)))
        .toList();
  }

  static PrimitiveType primitive(SchemaElement leaf) {
    String name = leaf.type.name();
    return new PrimitiveType(
        repetition(leaf),
        name.equals("BYTE_ARRAY") ? PrimitiveTypeName.BINARY : PrimitiveTypeName.valueOf(name),
        leaf.type_length,
        leaf.name);
  }

  private static Type.Repetition repetition(SchemaElement element) {
    return Type.Repetition.valueOf(element.repetition_type.name());
  }
}
