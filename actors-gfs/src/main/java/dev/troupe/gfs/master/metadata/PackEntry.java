package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.table.PackedTable;

/**
 * The use of a pack's chunk. The pack is also a file without a path, which owns that chunk.
 *
 * @param open whether files may still be published into it
 * @param ofCompaction whether it is filled with the files of other packs
 * @param length the end of the last range that was ever published
 * @param liveBytes of the files that are not forgotten yet; a range that several share counts once
 */
public record PackEntry(long id, boolean open, boolean ofCompaction, int length, int liveBytes) {

  static PackEntry unpack(PackedTable.Row row) {
    Unpacker in = new Unpacker(row.value());
    return new PackEntry(row.number(), in.count() == 1, in.count() == 1, in.count(), in.count());
  }

  byte[] pack() {
    return new Packer()
        .number(open ? 1 : 0)
        .number(ofCompaction ? 1 : 0)
        .number(length)
        .number(liveBytes)
        .toBytes();
  }
}
