package dev.troupe.aurora.engine;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.nio.ByteBuffer;

/**
 * Page 0 of the volume, which says where the file lies. The other pages form two areas. An import
 * fills the spare one with many commits, and one commit of this page then swaps them.
 *
 * @param imports how many imports have finished; its lowest bit is the file's area
 * @param size of the file, in bytes
 * @param spareSize how many bytes of the spare area are in use
 * @param importer the number that the newest import has drawn for itself
 */
record Superblock(long imports, long size, long spareSize, long importer) {
  static final long PAGE = 0;

  /** Zero, so that a volume that was never written holds an empty database. */
  private static final long FORMAT = 0;

  static Superblock of(byte[] page) {
    ByteBuffer in = ByteBuffer.wrap(page);
    if (in.getLong() != FORMAT) {
      throw new SqlException(Reason.UNAVAILABLE, "a later version of Troupe wrote this database");
    }
    return new Superblock(in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  byte[] toPage() {
    ByteBuffer out = ByteBuffer.allocate(PAGE_BYTES).putLong(FORMAT);
    return out.putLong(imports).putLong(size).putLong(spareSize).putLong(importer).array();
  }

  /** The volume's page for the file's block of this number. */
  long page(long block) {
    return ((imports & 1) << 32) + 1 + block;
  }

  /** The same in the spare area. */
  long sparePage(long block) {
    return ((~imports & 1) << 32) + 1 + block;
  }

  Superblock withSize(long bytes) {
    return new Superblock(imports, bytes, spareSize, importer);
  }

  Superblock withSpare(long bytes, long owner) {
    return new Superblock(imports, size, bytes, owner);
  }

  Superblock swapped() {
    return new Superblock(imports + 1, spareSize, size, importer);
  }

  static long blocks(long bytes) {
    return (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
  }
}
