package dev.troupe.frangipani.layout;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * A block that goes through the log. It begins with its format and its version (§4). A block that
 * was never written is a blank one, so a new disk needs no formatting. Only a {@code Transaction}
 * changes metadata, on its own copy.
 */
public abstract sealed class Metadata implements Content permits Inode, Bucket, Segment {
  static final int PLAIN = 1;

  /** The format of a block with a special file, extended attributes or a name that is not UTF-8. */
  public static final int EXTENDED = 2;

  public final long block;
  public long version;

  Metadata(long block) {
    this.block = block;
  }

  public abstract Metadata copy();

  /** The lowest that can hold the block. */
  public int format() {
    return PLAIN;
  }

  abstract void write(DataOutputStream out) throws IOException;

  abstract void read(DataInputStream in) throws IOException;

  public final byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(format());
      out.writeLong(version);
      write(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  public static Metadata blank(long block) {
    return switch (Layout.regionOf(block)) {
      case SEGMENT -> new Segment(block);
      case INODE -> new Inode(block);
      case BUCKET -> new Bucket(block);
      case DATA, LOG -> throw new IllegalArgumentException("no metadata: block " + block);
    };
  }

  public static Metadata decode(long block, byte[] bytes) throws IOException {
    Metadata decoded = blank(block);
    if (bytes.length > 0) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      int format = in.readByte();
      if (format != PLAIN && format != EXTENDED) {
        throw new IOException("it has the unknown format " + format);
      }
      decoded.version = in.readLong();
      decoded.read(in);
    }
    return decoded;
  }

  /** 0 for a block that was never written. */
  public static long versionOf(byte[] bytes) {
    return bytes.length < 1 + Long.BYTES ? 0 : ByteBuffer.wrap(bytes).getLong(1);
  }
}
