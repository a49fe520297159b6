package dev.troupe.mapreduce.task.input;

import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ranges of a Parquet or Avro file that a map task needs, and the replicas on its node that
 * have some of their bytes. The task's input file has the others, and a small file beside it this
 * record.
 *
 * @param replicas by the numbers of their chunks
 */
public record TableRanges(
    List<Range> ranges, long chunkBytes, Map<Integer, LocalReplica> replicas) {

  /** The name of an input file that lacks the bytes of such replicas. */
  public static final String INPUT = "ranges-around-replicas";

  /** The numbers of the chunks in which the ranges lie. */
  public List<Integer> chunks() {
    return pieces().stream().map(piece -> chunkAt(piece.start())).distinct().toList();
  }

  /** The ranges without a replica here, which the input file must have. Each lies in one chunk. */
  public List<Range> elsewhere() {
    return pieces().stream().filter(piece -> replicaAt(piece.start()) == null).toList();
  }

  private List<Range> pieces() {
    List<Range> pieces = new ArrayList<>();
    for (Range range : ranges) {
      for (long at = range.start(); at < range.end(); at = endOfChunk(at)) {
        pieces.add(new Range(at, Math.min(range.end(), endOfChunk(at))));
      }
    }
    return pieces;
  }

  private int chunkAt(long offset) {
    return (int) (offset / chunkBytes);
  }

  long endOfChunk(long offset) {
    return offset - offset % chunkBytes + chunkBytes;
  }

  /** Null if the node has none for this offset of the file. */
  LocalReplica replicaAt(long offset) {
    return replicas.get(chunkAt(offset));
  }

  /** Makes this a part of that input. */
  public void addTo(Path input) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(ranges.size());
    for (Range range : ranges) {
      out.writeLong(range.start());
      out.writeLong(range.end());
    }
    out.writeInt(replicas.size());
    for (Map.Entry<Integer, LocalReplica> replica : replicas.entrySet()) {
      out.writeInt(replica.getKey());
      ReplicaRange.write(replica.getValue(), out);
    }
    out.writeLong(chunkBytes);
    Files.write(ReplicaRange.beside(input), bytes.toByteArray());
  }

  static TableRanges of(Path input) throws IOException {
    byte[] bytes = Files.readAllBytes(ReplicaRange.beside(input));
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<Range> ranges = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      ranges.add(new Range(in.readLong(), in.readLong()));
    }
    Map<Integer, LocalReplica> replicas = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      replicas.put(in.readInt(), ReplicaRange.read(in));
    }
    return new TableRanges(ranges, in.readLong(), replicas);
  }
}
