package dev.troupe.mapreduce.formats.parquet;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;

/**
 * A group or leaf of a file's schema.
 *
 * @param name as jobs know it; that of the element is the stored one
 * @param definition the definition level from which it is present
 * @param repetition the repetition level at which it repeats
 * @param index of a leaf among all leaves
 */
record SchemaNode(
    SchemaElement element,
    String name,
    int definition,
    int repetition,
    int index,
    List<SchemaNode> children) {
  static final int DEEPEST = 200;

  static SchemaNode root(List<SchemaElement> elements) {
    return parse(elements.iterator(), 0, 0, 0, IntStream.range(0, elements.size()).iterator());
  }

  private static SchemaNode parse(
      Iterator<SchemaElement> rest,
      int depth,
      int outerDefinition,
      int outerRepetition,
      Iterator<Integer> indexes) {
    if (depth > DEEPEST) {
      throw new IllegalArgumentException("its columns are nested too deeply");
    }
    SchemaElement element = rest.next();
    FieldRepetitionType kind = depth == 0 ? FieldRepetitionType.REQUIRED : element.repetition_type;
    int definition = outerDefinition + (kind == FieldRepetitionType.REQUIRED ? 0 : 1);
    int repetition = outerRepetition + (kind == FieldRepetitionType.REPEATED ? 1 : 0);
    List<SchemaNode> children = new ArrayList<>();
    while (children.size() < element.num_children) {
      children.add(parse(rest, depth + 1, definition, repetition, indexes));
    }
    return new SchemaNode(
        element,
        element.name,
        definition,
        repetition,
        children.isEmpty() ? indexes.next() : -1,
        children);
  }

  SchemaNode with(String otherName, List<SchemaNode> otherChildren) {
    return new SchemaNode(element, otherName, definition, repetition, index, otherChildren);
  }

  /** The name by which the file's notes know it. */
  String storedName() {
    return element.name;
  }

  boolean isLeaf() {
    return children.isEmpty();
  }

  boolean isRepeated() {
    return element.repetition_type == FieldRepetitionType.REPEATED;
  }

  boolean isList() {
    return wrapsRepeated()
        && (element.converted_type == ConvertedType.LIST
            || (element.isSetLogicalType() && element.logicalType.isSetLIST()));
  }

  boolean isMap() {
    return wrapsRepeated()
        && (element.converted_type == ConvertedType.MAP
            || element.converted_type == ConvertedType.MAP_KEY_VALUE
            || (element.isSetLogicalType() && element.logicalType.isSetMAP()));
  }

  boolean isVariant() {
    return element.isSetLogicalType() && element.logicalType.isSetVARIANT();
  }

  private boolean wrapsRepeated() {
    return children.size() == 1 && children.get(0).isRepeated();
  }

  Stream<SchemaNode> leaves() {
    return isLeaf() ? Stream.of(this) : children.stream().flatMap(SchemaNode::leaves);
  }

  /** The leaves below the children with these names. */
  List<SchemaNode> leaves(Predicate<String> names) {
    return children.stream()
        .filter(child -> names.test(child.name()))
        .flatMap(SchemaNode::leaves)
        .toList();
  }
}
