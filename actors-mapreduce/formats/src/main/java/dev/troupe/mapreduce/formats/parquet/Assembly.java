package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Assembles lists, maps and records from the values and levels of their leaves.
 *
 * @param readers by the index of their leaf; none for columns that are not read
 */
record Assembly(Map<Integer, LeafReader> readers) {

  /** A column, and what takes its next value. */
  record Field(Column column, Supplier<Object> values) {}

  Field field(SchemaNode node) {
    return node.isRepeated() ? list(node.name(), node, single(node)) : single(node);
  }

  /** One occurrence of the node. */
  private Field single(SchemaNode node) {
    if (node.isLeaf()) {
      return new Field(
          LeafType.of(node.element()).column().with(node.name(), true), readers.get(node.index()));
    }
    SchemaNode inner = node.children().get(0);
    Field present;
    if (node.isMap() && inner.children().size() == 2) {
      present = map(node.name(), inner);
    } else if (node.isList() || node.isMap()) {
      present =
          list(
              node.name(), inner, single(isElement(inner, node) ? inner : inner.children().get(0)));
    } else {
      present = record(node);
    }
    List<LeafReader> leaves = leaves(node);
    return new Field(
        present.column(), () -> skipIfAbsent(node, leaves) ? null : present.values().get());
  }

  /** The format's rules for older lists, which have no group around each element. */
  private static boolean isElement(SchemaNode repeated, SchemaNode list) {
    return repeated.children().size() != 1
        || repeated.children().get(0).isRepeated()
        || repeated.name().equals("array")
        || repeated.name().equals(list.name() + "_tuple");
  }

  private Field record(SchemaNode node) {
    List<Field> fields = node.children().stream().map(this::field).toList();
    return new Field(
        Column.of(node.name(), Kind.RECORD, fields.stream().map(Field::column).toList()),
        () -> {
          Map<String, Object> record = new LinkedHashMap<>();
          fields.forEach(field -> record.put(field.column().name(), field.values().get()));
          return record;
        });
  }

  private Field list(String name, SchemaNode repeated, Field element) {
    List<LeafReader> leaves = leaves(repeated);
    return new Field(
        Column.of(name, Kind.LIST, List.of(element.column())),
        () -> {
          List<Object> list = new ArrayList<>();
          forEach(repeated, leaves, () -> list.add(element.values().get()));
          return list;
        });
  }

  private Field map(String name, SchemaNode repeated) {
    List<LeafReader> leaves = leaves(repeated);
    Field key = field(repeated.children().get(0));
    Field value = field(repeated.children().get(1));
    return new Field(
        Column.of(name, Kind.MAP, List.of(key.column(), value.column())),
        () -> {
          Map<Object, Object> map = new LinkedHashMap<>();
          forEach(repeated, leaves, () -> map.put(key.values().get(), value.values().get()));
          return map;
        });
  }

  private static void forEach(SchemaNode repeated, List<LeafReader> leaves, Runnable take) {
    if (!skipIfAbsent(repeated, leaves)) {
      do {
        take.run();
      } while (leaves.get(0).repetition() == repeated.repetition());
    }
  }

  /** An absent group has one entry in each of its leaves. */
  private static boolean skipIfAbsent(SchemaNode node, List<LeafReader> leaves) {
    boolean absent = leaves.get(0).definition() < node.definition();
    if (absent) {
      for (LeafReader leaf : leaves) {
        var unused = leaf.get();
      }
    }
    return absent;
  }

  private List<LeafReader> leaves(SchemaNode node) {
    return node.leaves().map(leaf -> readers.get(leaf.index())).toList();
  }
}
