package dev.troupe.raft.snapshot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a checkpoint has beside the machine's files. As a snapshot travels, this comes first, and
 * the files follow in its order. It begins with its own length and ends with its CRC-32C.
 *
 * @param sessions as {@code SessionTable.write} has them
 */
public record CheckpointHead(byte[] sessions, List<Part> parts) {
  static final String FILE = "head";
  public static final String PARTS = "files";

  /** One of the machine's files. */
  public record Part(String name, long size, int checksum) {
    public Path in(Path checkpoint) {
      return checkpoint.resolve(PARTS).resolve(name);
    }
  }

  public byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(0);
    out.writeInt(parts.size());
    for (Part part : parts) {
      out.writeUTF(part.name());
      out.writeLong(part.size());
      out.writeInt(part.checksum());
    }
    out.write(sessions);
    out.writeInt(0);
    ByteBuffer whole = ByteBuffer.wrap(bytes.toByteArray()).putInt(0, bytes.size());
    int end = bytes.size() - Integer.BYTES;
    return whole.putInt(end, Crc32c.of(whole.array(), end)).array();
  }

  public static CheckpointHead of(Path checkpoint) throws IOException {
    return decode(Files.readAllBytes(checkpoint.resolve(FILE)));
  }

  /** Throws {@link StreamCorruptedException} if the bytes are damaged. */
  static CheckpointHead decode(byte[] bytes) throws IOException {
    int end = bytes.length - Integer.BYTES;
    if (end < 2 * Integer.BYTES || ByteBuffer.wrap(bytes).getInt(end) != Crc32c.of(bytes, end)) {
      throw new StreamCorruptedException("the file " + FILE + " is damaged");
    }
    DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(bytes, Integer.BYTES, end - Integer.BYTES));
    List<Part> parts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      Part part = new Part(in.readUTF(), in.readLong(), in.readInt());
      if (part.name().matches("(?s)\\.{0,2}|.*[/\\\\].*") || part.size() < 0) {
        throw new StreamCorruptedException("no file of a checkpoint: " + part);
      }
      parts.add(part);
    }
    return new CheckpointHead(in.readAllBytes(), parts);
  }
}
