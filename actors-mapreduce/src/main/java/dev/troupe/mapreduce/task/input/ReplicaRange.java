package dev.troupe.mapreduce.task.input;

import dev.troupe.gfs.disk.LocalReplica;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/**
 * Bytes that are left out of a map task's input file, because the task reads them from a replica on
 * its own node (§3.4). A small file beside the input tells of them.
 *
 * @param after how many bytes of the input file come before them
 * @param offset in the replica
 */
public record ReplicaRange(int after, LocalReplica replica, long offset, long count) {

  /** The name of an input file that has such a range. */
  public static final String INPUT = "input-around-replica";

  static Path beside(Path input) {
    return input.resolveSibling(input.getFileName() + ".replica");
  }

  /** Makes this a part of that input. */
  public void addTo(Path input) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    write(replica, out);
    out.writeInt(after);
    out.writeLong(offset);
    out.writeLong(count);
    Files.write(beside(input), bytes.toByteArray());
  }

  private static ReplicaRange of(Path input) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(beside(input))));
    LocalReplica replica = read(in);
    return new ReplicaRange(in.readInt(), replica, in.readLong(), in.readLong());
  }

  static void write(LocalReplica replica, DataOutputStream out) throws IOException {
    out.writeInt(replica.sums().length);
    for (int sum : replica.sums()) {
      out.writeInt(sum);
    }
    out.writeUTF(replica.folder());
    out.writeLong(replica.handle());
    out.writeLong(replica.length());
  }

  static LocalReplica read(DataInputStream in) throws IOException {
    int[] sums = new int[in.readInt()];
    for (int block = 0; block < sums.length; block++) {
      sums[block] = in.readInt();
    }
    return new LocalReplica(in.readUTF(), in.readLong(), in.readLong(), sums);
  }

  /** The bytes of an input, with its range if it has one. */
  static InputStream open(Path input) throws IOException {
    InputStream file = Files.newInputStream(input);
    if (!input.endsWith(INPUT)) {
      return file;
    }
    try {
      ReplicaRange range = of(input);
      InputStream before = new ByteArrayInputStream(file.readNBytes(range.after));
      InputStream inReplica = range.replica.open(range.offset, range.count);
      return new SequenceInputStream(Collections.enumeration(List.of(before, inReplica, file)));
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }
}
