package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** In which pieces a part of a file is read. */
public final class ReadRules {

  /** One message's worth of one chunk. */
  record Piece(int chunk, long offset, int most) {}

  /** For about so long a page cache may keep what was written. */
  private static final Duration FRESH = Duration.ofMinutes(10);

  /** A file gets more replicas than this in order to spread its readers (§2.5). */
  private static final int USUAL_REPLICAS = 3;

  private ReadRules() {}

  static void check(long offset, long length) {
    if (offset < 0 || length < 0) {
      throw new IllegalArgumentException("offset and length must not be negative");
    }
  }

  /** Whether the primaries that wrote a file may still have it in their page caches. */
  static boolean isFresh(long modifiedMillis, long nowMillis) {
    return nowMillis - modifiedMillis < FRESH.toMillis();
  }

  /**
   * Chooses among equally near replicas. A client's large reads of a chunk stay with one, so that
   * its disk reads ahead and only one page cache fills. Other clients choose other ones, unless the
   * file is fresh: then all choose its last primary.
   *
   * @return the turn for {@link Rules#nearestFirst}
   */
  static int firstReplica(Address client, ChunkPlace place, boolean fresh, int bytes, int drawn) {
    int replicas = place.replicas().size();
    if (bytes < 4 * GfsLimits.BLOCK || replicas == 0) {
      return drawn;
    }
    return fresh && replicas <= USUAL_REPLICAS
        ? -Lease.primaryRank(place.handle(), place.version(), replicas)
        : Math.floorMod(client.actor().hashCode() + place.handle(), 1 << 16);
  }

  /** Where the file's bytes begin in the chunk. */
  public static long start(ChunkPlace place) {
    return place.packed() == null ? 0 : place.packed().offset();
  }

  /** How many bytes of a piece the place may show. Behind those of a packed file lie another's. */
  static int most(ChunkPlace place, long offset, int most) {
    return place.packed() == null
        ? most
        : (int) Math.max(0, Math.min(most, place.packed().length() - offset));
  }

  /** The nodes with a good replica, sorted. */
  public static List<String> holders(ChunkPlace place) {
    return place.lost()
        ? List.of()
        : place.replicas().stream().map(Address::node).sorted().toList();
  }

  /** Guesses wrong once the chunk's replicas have changed, which costs a read from the disk. */
  public static List<String> holdersPrimaryFirst(ChunkPlace place) {
    List<String> nodes = new ArrayList<>(holders(place));
    if (!nodes.isEmpty()) {
      Collections.rotate(nodes, -Lease.primaryRank(place.handle(), place.version(), nodes.size()));
    }
    return List.copyOf(nodes);
  }

  /** The pieces of a part of a plain file, which may end sooner. */
  static Iterator<Piece> pieces(FileStatus file, long offset, long length) {
    long begin = Math.min(offset, file.length());
    return pieces(file.chunkSize(), begin, begin + Math.min(length, file.length() - begin));
  }

  /**
   * The pieces of a range. But for the first one they begin where a piece was written, so that no
   * block is checked twice.
   */
  static Iterator<Piece> pieces(long chunkSize, long begin, long end) {
    return new Iterator<>() {
      private long at = begin;

      @Override
      public boolean hasNext() {
        return at < end;
      }

      @Override
      public Piece next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        long offset = at % chunkSize;
        long next = Math.min((offset / GfsLimits.PIECE + 1) * (long) GfsLimits.PIECE, chunkSize);
        if (end - at <= GfsLimits.PIECE) {
          next = chunkSize; // One message holds the rest.
        }
        int most = (int) Math.min(next - offset, end - at);
        Piece piece = new Piece((int) (at / chunkSize), offset, most);
        at += most;
        return piece;
      }
    };
  }
}
