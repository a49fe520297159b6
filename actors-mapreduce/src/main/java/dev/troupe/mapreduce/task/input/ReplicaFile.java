package dev.troupe.mapreduce.task.input;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A file whose {@link TableRanges} are read from the node's replicas, and else from a copy. */
final class ReplicaFile implements RandomInput {

  private static final int BLOCK = GfsLimits.BLOCK;

  /** The columns are read in turn, and each goes on in the block in which its last page ended. */
  private static final int KEPT_BLOCKS = 32;

  private final TableRanges ranges;
  private final RandomInput copy;
  private final NavigableMap<Long, Long> ends = new TreeMap<>();

  /** Verified blocks by their offsets in the file, the one that was used last at the end. */
  private final Map<Long, byte[]> blocks = new LinkedHashMap<>(2 * KEPT_BLOCKS, 1, true);

  ReplicaFile(TableRanges ranges, RandomInput copy) {
    this.ranges = ranges;
    this.copy = copy;
    ranges.ranges().forEach(range -> ends.put(range.start(), range.end()));
  }

  @Override
  public long length() {
    return copy.length();
  }

  @Override
  public long availableTo(long offset) {
    Map.Entry<Long, Long> range = ends.floorEntry(offset);
    return range == null ? offset : range.getValue();
  }

  @Override
  public void read(long offset, byte[] into, int at, int count) {
    try {
      for (int done = 0; done < count; ) {
        long from = offset + done;
        int inChunk = (int) Math.min(count - done, ranges.endOfChunk(from) - from);
        done += readSome(from, into, at + done, inChunk);
      }
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** Reads the first of so many bytes of one chunk, and tells how many those were. */
  private int readSome(long offset, byte[] into, int at, int max) throws IOException {
    LocalReplica replica = ranges.replicaAt(offset);
    if (replica == null) {
      copy.read(offset, into, at, max);
      return max;
    }
    long inReplica = offset % ranges.chunkBytes();
    int inBlock = (int) (inReplica % BLOCK);
    if (inBlock == 0 && max >= BLOCK) {
      int whole = max - max % BLOCK;
      replica.show(
          inReplica,
          whole,
          (bytes, from) -> {
            bytes.get(into, at + (int) (from - inReplica), bytes.remaining());
            return true;
          });
      return whole;
    }
    int count = Math.min(max, BLOCK - inBlock);
    System.arraycopy(block(replica, offset - inBlock), inBlock, into, at, count);
    return count;
  }

  private byte[] block(LocalReplica replica, long offset) throws IOException {
    byte[] block = blocks.get(offset);
    if (block == null) {
      long from = offset % ranges.chunkBytes();
      block = replica.read(from, new byte[(int) Math.min(BLOCK, replica.length() - from)]);
      if (blocks.size() == KEPT_BLOCKS) {
        blocks.remove(blocks.keySet().iterator().next());
      }
      blocks.put(offset, block);
    }
    return block;
  }
}
