package dev.troupe.mapreduce.formats.parquet;

import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;

/** Describes a leaf's physical type to the library's decoders. */
final class LibrarySchema {
  private LibrarySchema() {}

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
