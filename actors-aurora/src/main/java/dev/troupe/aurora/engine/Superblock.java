package dev.troupe.aurora.engine;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.nio.ByteBuffer;
import java.util.function.LongFunction;

/**
 * Page 0 of the volume, which says where the file lies. The other pages form two areas. An import
 * fills the spare one with many commits, and one commit of this page then swaps them. Within an
 * area each block has two pages, between which a {@link ShadowCommit} moves it.
 *
 * @param imports how many imports have finished; its lowest bit is the file's area
 * @param size of the file, in bytes
 * @param spareSize how many bytes of the spare area are in use
 * @param importer the number that the newest import has drawn for itself
 * @param mapped the blocks from this one on lie in their first pages, and have no bit in a map
 * @param spareMapped the same in the spare area
 * @param stale how many bits the map of stale pages has
 */
public record Superblock(
    long imports,
    long size,
    long spareSize,
    long importer,
    long mapped,
    long spareMapped,
    long stale) {
  /** Its place in the volume. */
  public static final long PAGE = 0;

  static final int BLOCKS_PER_MAP = PAGE_BYTES * Byte.SIZE;

  /** Zero, so that a volume that was never written holds an empty database. */
  private static final long PLAIN_FORMAT = 0;

  /** Keeps out the versions that know no maps, and would read the wrong pages. */
  private static final long MAPPED_FORMAT = 1;

  private static final long SECOND_PAGES = 1L << 40;
  private static final long SIDE_MAPS = 2L << 40;
  private static final long STALE_MAPS = 3L << 40;

  /** Reads it from its page. */
  public static Superblock of(byte[] page) {
    ByteBuffer in = ByteBuffer.wrap(page);
    long format = in.getLong();
    if (format != PLAIN_FORMAT && format != MAPPED_FORMAT) {
      throw new SqlException(Reason.UNAVAILABLE, "a later version of Troupe wrote this database");
    }
    return new Superblock(
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong());
  }

  byte[] toPage() {
    ByteBuffer out = ByteBuffer.allocate(PAGE_BYTES);
    out.putLong(mapped + spareMapped == 0 ? PLAIN_FORMAT : MAPPED_FORMAT);
    out.putLong(imports).putLong(size).putLong(spareSize).putLong(importer);
    return out.putLong(mapped).putLong(spareMapped).putLong(stale).array();
  }

  /** The volume's page that holds a block. The function reads a page of the map, if need be. */
  public long locate(long block, LongFunction<byte[]> pages) {
    int bit = (int) (block % BLOCKS_PER_MAP);
    return page(
        block,
        block < mapped
            && (pages.apply(sideMap(block / BLOCKS_PER_MAP))[bit / Byte.SIZE]
                    & (1 << (bit % Byte.SIZE)))
                != 0);
  }

  /** One of a block's two pages. */
  public long page(long block, boolean second) {
    return area() + (second ? SECOND_PAGES : 0) + block;
  }

  /** A page of the map of the blocks that lie in their second pages. */
  public long sideMap(long index) {
    return area() + SIDE_MAPS + index;
  }

  /** A page of the map of the blocks whose other pages may have to be erased. */
  long staleMap(long index) {
    return area() + STALE_MAPS + index;
  }

  private long area() {
    return ((imports & 1) << 32) + 1;
  }

  Superblock withSize(long bytes) {
    return new Superblock(imports, bytes, spareSize, importer, mapped, spareMapped, stale);
  }

  Superblock withMaps(long blocks, long staleBlocks) {
    return new Superblock(imports, size, spareSize, importer, blocks, spareMapped, staleBlocks);
  }

  Superblock withSpare(long bytes, long owner) {
    return new Superblock(imports, size, bytes, owner, mapped, spareMapped, stale);
  }

  Superblock withSpareErasedFrom(long block) {
    long bytes = Math.min(spareSize, block * PAGE_BYTES);
    return new Superblock(
        imports, size, bytes, importer, mapped, Math.min(spareMapped, block), stale);
  }

  Superblock swapped() {
    return new Superblock(imports + 1, spareSize, size, importer, spareMapped, mapped, 0);
  }

  static long blocks(long bytes) {
    return (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
  }

  static long maps(long blocks) {
    return (blocks + BLOCKS_PER_MAP - 1) / BLOCKS_PER_MAP;
  }
}
