package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The packed tables with the master's rows for all files and chunks. Immutable. {@link Namespace}
 * and {@link ChunkTable} know what the rows mean, and a checkpoint copies their pages.
 */
public final class Tables {

  /** Checkpoints name a table by its position here. */
  enum Table {
    /** By a folder's id and a name: the {@link Namespace.Entry}. */
    ENTRIES,
    /** By id: a {@code FolderRow}. */
    FOLDERS,
    /** By id: a {@code FileRow}. */
    FILES,
    /** By a file's id and an index from 1 on: a handle. */
    FILE_CHUNKS,
    /** The ids of the files that are in no folder. */
    UNNAMED,
    /** By id, and so by age: a {@link HiddenName}. */
    HIDDEN,
    /** By handle: versions, holders and the file. */
    CHUNKS,
    /** By handle, file id and index: who has a chunk that several have. */
    SHARERS,
    /** Those of the {@link #ENTRIES} that are files of records, or have any below them. */
    RECORDS,
    /** By {@link Namespace.Entry#id()}: an object's metadata. */
    METADATA,
    /** By id, until it is dropped: a {@link PackEntry}. */
    PACKS,
    /** By a pack's id, an offset and a file's id: who has bytes in the pack. */
    PACK_FILES,
    /** The rows of the {@link QuotaTable}. */
    QUOTAS
  }

  static final Tables EMPTY =
      new Tables(Arrays.stream(Table.values()).map(table -> PackedTable.EMPTY).toList(), List.of());

  private final PackedTable[] tables;
  private final NodeNumbers nodes;

  /**
   * @param tables one for each {@link Table}
   * @param nodes the names for which the numbers in {@link Table#CHUNKS} stand
   */
  Tables(List<PackedTable> tables, List<String> nodes) {
    this(tables.toArray(PackedTable[]::new), new NodeNumbers(nodes));
  }

  private Tables(PackedTable[] tables, NodeNumbers nodes) {
    this.tables = tables;
    this.nodes = nodes;
  }

  @SuppressWarnings("EnumOrdinal")
  PackedTable of(Table table) {
    return tables[table.ordinal()];
  }

  NodeNumbers nodes() {
    return nodes;
  }

  /** Null if there is no such row. */
  byte[] get(Table table, long number) {
    return of(table).get(number, PackedTable.NONE);
  }

  Tables with(Table table, long number, byte[] value) {
    return with(table, number, PackedTable.NONE, value);
  }

  /**
   * @param value null to remove the row
   */
  @SuppressWarnings("EnumOrdinal")
  Tables with(Table table, long number, byte[] name, byte[] value) {
    PackedTable[] changed = tables.clone();
    changed[table.ordinal()] = of(table).with(number, name, value);
    return new Tables(changed, nodes);
  }

  /** With a number for each of these nodes. */
  Tables knowing(List<String> names) {
    return new Tables(tables, nodes.with(names));
  }

  public long heapBytes() {
    return IntStream.range(0, tables.length).mapToLong(i -> tables[i].heapBytes()).sum();
  }
}
