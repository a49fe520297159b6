package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.HexFormat;

/**
 * The name that a deleted file or folder has until it is collected (§4.4).
 *
 * @param id counted with the ids of files
 * @param path that it had
 * @param millis when it was deleted
 */
public record HiddenName(long id, String path, long millis) {

  /** No path has it, and it sorts before all that a path has. */
  static final char END_OF_PATH = '\0';

  static HiddenName unpack(PackedTable.Row row) {
    Unpacker in = new Unpacker(row.value());
    return new HiddenName(row.number(), in.text(), in.number());
  }

  byte[] pack() {
    return new Packer().text(path).number(millis).toBytes();
  }

  /**
   * In {@code FolderRow.HIDDEN}, where the deletions of one path stand together, the oldest first.
   */
  public String name() {
    return name(path, id);
  }

  static String name(String path, long id) {
    return path + END_OF_PATH + HexFormat.of().toHexDigits(id);
  }

  /** In {@code FolderRow.GARBAGE}, where the number in front tells since when its files are. */
  String asGarbage(long deletedMillis) {
    return HexFormat.of().toHexDigits(deletedMillis) + name("", id);
  }

  static String pathOf(String name) {
    return name.substring(0, name.indexOf(END_OF_PATH));
  }

  static long idOf(String name) {
    return HexFormat.fromHexDigitsToLong(name.substring(name.indexOf(END_OF_PATH) + 1));
  }

  static long deletedMillisOf(String garbage) {
    return HexFormat.fromHexDigitsToLong(pathOf(garbage));
  }
}
