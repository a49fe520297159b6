package dev.troupe.mapreduce.formats.parquet;

import dev.troupe.mapreduce.formats.ColumnValues;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.formats.metadata.Meaning;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Assembles lists, maps and records from the values and levels of their leaves. */
final class Assembly {
  private final int heapShare;

  /** By the index of their leaf. */
  private final Map<Integer, LeafReader> readers = new HashMap<>();

  /** Takes the bytes that each leaf may use; with none it makes no readers. */
  Assembly(int heapShare) {
    this.heapShare = heapShare;
  }

  /** Of the columns that it has made for reading. */
  Collection<LeafReader> readers() {
    return readers.values();
  }

  /** For a column that is not read, and so is not refused. */
  static Column describe(SchemaNode node, Meaning meaning) {
    try {
      return new Assembly(0).field(node, meaning).column();
    } catch (BadValue refused) {
      return Column.of(node.name(), Kind.STRING);
    }
  }

  /** Throws a {@link BadValue} if the column is refused. */
  ColumnValues field(SchemaNode node, Meaning meaning) {
    return node.isRepeated()
        ? meaning.nested(list(node.name(), node, single(node, meaning.part(Meaning.ELEMENT))))
        : single(node, meaning);
  }

  /** One occurrence of the node. */
  private ColumnValues single(SchemaNode node, Meaning meaning) {
    if (node.isLeaf()) {
      StoredType type = meaning.scalar(LeafType.of(node.element()));
      LeafReader reader = heapShare == 0 ? null : new LeafReader(node, type, heapShare);
      readers.put(node.index(), reader);
      return new ColumnValues(type.column().with(node.name(), true), reader);
    }
    ColumnValues present =
        meaning.nested(group(node, node.isVariant() ? Meaning.variant() : meaning));
    List<LeafReader> leaves = leaves(node);
    return new ColumnValues(
        present.column(), () -> skipIfAbsent(node, leaves) ? null : present.values().get());
  }

  private ColumnValues group(SchemaNode node, Meaning meaning) {
    SchemaNode inner = node.children().get(0);
    if (node.isMap() && inner.children().size() == 2) {
      return map(node.name(), inner, meaning);
    } else if (node.isList() || node.isMap()) {
      SchemaNode element = isElement(inner, node) ? inner : inner.children().get(0);
      return list(node.name(), inner, single(element, meaning.part(Meaning.ELEMENT)));
    }
    return record(node, meaning);
  }

  /** The format's rules for older lists, which have no group around each element. */
  static boolean isElement(SchemaNode repeated, SchemaNode list) {
    return repeated.children().size() != 1
        || repeated.children().get(0).isRepeated()
        || repeated.name().equals("array")
        || repeated.name().equals(list.storedName() + "_tuple");
  }

  private ColumnValues record(SchemaNode node, Meaning meaning) {
    List<ColumnValues> fields =
        node.children().stream()
            .map(child -> field(child, meaning.part(child.storedName())))
            .toList();
    return new ColumnValues(
        Column.of(node.name(), Kind.RECORD, fields.stream().map(ColumnValues::column).toList()),
        () -> {
          Map<String, Object> record = new LinkedHashMap<>();
          fields.forEach(field -> record.put(field.column().name(), field.values().get()));
          return record;
        });
  }

  private ColumnValues list(String name, SchemaNode repeated, ColumnValues element) {
    List<LeafReader> leaves = leaves(repeated);
    return new ColumnValues(
        Column.of(name, Kind.LIST, List.of(element.column())),
        () -> {
          List<Object> list = new ArrayList<>();
          forEach(repeated, leaves, () -> list.add(element.values().get()));
          return list;
        });
  }

  private ColumnValues map(String name, SchemaNode repeated, Meaning meaning) {
    ColumnValues key = field(repeated.children().get(0), meaning.part(Meaning.KEY));
    ColumnValues value = field(repeated.children().get(1), meaning.part(Meaning.VALUE));
    List<LeafReader> leaves = leaves(repeated);
    return new ColumnValues(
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
