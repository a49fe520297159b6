package dev.troupe.raft.kv.dump;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.value.StreamId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/** Reads the lengths and strings of RDB, and bounds what they unpack to. */
final class RdbInput {
  /** Reads one part of a dump. */
  interface Part<T> {
    T read() throws CommandException;
  }

  static final int LENGTH_32 = 0x80;
  static final int LENGTH_64 = 0x81;
  private static final int LENGTH_14 = 0x40;
  private static final int INT_8 = 0xc0;
  private static final int INT_16 = 0xc1;
  private static final int INT_32 = 0xc2;
  private static final int LZF = 0xc3;

  /** An element takes at least this in a log entry, and time to be added. */
  private static final int ELEMENT_BYTES = 12;

  private final ByteBuffer in;
  private final int maxValueBytes;
  private final long maxBytes;
  private long unpacked;

  RdbInput(ByteBuffer in, int maxValueBytes, long maxBytes) {
    this.in = in;
    this.maxValueBytes = maxValueBytes;
    this.maxBytes = maxBytes;
  }

  /** Reads a value that must be all that is left. */
  <T> T whole(Part<T> part) throws CommandException {
    try {
      T value = part.read();
      if (in.hasRemaining()) {
        throw badFormat();
      }
      return value;
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException
        | NoSuchElementException e) {
      throw badFormat();
    }
  }

  long length() throws CommandException {
    if ((in.get(in.position()) & 0xff) == LENGTH_64) {
      in.get();
      return Long.reverseBytes(in.getLong());
    }
    return length(in.get() & 0xff);
  }

  private long length(int head) throws CommandException {
    if (head > LENGTH_32) {
      throw badFormat();
    } else if (head == LENGTH_32) {
      return Integer.toUnsignedLong(Integer.reverseBytes(in.getInt()));
    }
    return head < LENGTH_14 ? head : ((head - LENGTH_14) << 8) | (in.get() & 0xff);
  }

  long time() {
    return in.getLong();
  }

  /** As two lengths. */
  StreamId id() throws CommandException {
    return new StreamId(length(), length());
  }

  StreamId rawId() {
    return StreamId.of(Packed.take(in, StreamId.BYTES));
  }

  double score() {
    return in.getDouble();
  }

  /** Plain, as an integer, or compressed by LZF. */
  byte[] string() throws CommandException {
    int head = in.get() & 0xff;
    byte[] string =
        switch (head) {
          case INT_8 -> Packed.digits(in.get());
          case INT_16 -> Packed.digits(in.getShort());
          case INT_32 -> Packed.digits(in.getInt());
          case LZF -> expand();
          default -> Packed.take(in, bounded(head));
        };
    count(ELEMENT_BYTES + (long) string.length);
    return string;
  }

  /** A number, and for each so many strings. */
  List<byte[]> strings(int each) throws CommandException {
    List<byte[]> strings = new ArrayList<>();
    for (long left = length() * each; left > 0; left--) {
      strings.add(string());
    }
    return strings;
  }

  List<byte[]> listpack() throws CommandException {
    return counted(Packed.listpack(string()));
  }

  List<byte[]> ziplist() throws CommandException {
    return counted(Packed.ziplist(string()));
  }

  List<byte[]> intset() throws CommandException {
    return counted(Packed.intset(string()));
  }

  private List<byte[]> counted(List<byte[]> elements) throws CommandException {
    count((long) ELEMENT_BYTES * elements.size());
    return elements;
  }

  /** Counts bytes that the value has gained. */
  void count(long bytes) throws CommandException {
    unpacked += bytes;
    if (unpacked > maxBytes) {
      throw Limits.over("unpacked value", "max-command-bytes", (int) maxBytes);
    }
  }

  private int bounded(int head) throws CommandException {
    long length = length(head);
    if (length > maxValueBytes) {
      throw Limits.over("value", "max-value-bytes", maxValueBytes);
    }
    return (int) length;
  }

  /** A control byte begins a run of literal bytes, or a reference to earlier output. */
  private byte[] expand() throws CommandException {
    int compressed = bounded(in.get() & 0xff);
    byte[] out = new byte[bounded(in.get() & 0xff)];
    ByteBuffer packed = ByteBuffer.wrap(Packed.take(in, compressed));
    int at = 0;
    while (at < out.length) {
      int control = packed.get() & 0xff;
      int run = control >> 5;
      if (run == 0) {
        packed.get(out, at, control + 1);
        at += control + 1;
      } else {
        int end = at + 2 + run + (run == 7 ? packed.get() & 0xff : 0);
        int distance = 1 + (((control & 0x1f) << 8) | (packed.get() & 0xff));
        for (; at < end; at++) {
          out[at] = out[at - distance];
        }
      }
    }
    if (packed.hasRemaining()) {
      throw badFormat();
    }
    return out;
  }

  static CommandException badFormat() {
    return new CommandException("ERR Bad data format");
  }
}
