package dev.troupe.raft.kv.command;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Resp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntBinaryOperator;

/** The commands that count, find and combine the bits of strings. Bit 0 is a byte's highest. */
final class BitCommands {
  private static final int BYTES_PER_WORK = 16;
  private static final byte[] NONE = {};

  /** The positions of two bits, which are both included. */
  private record Bits(long first, long last) {
    /** The bits of the byte at an index that lie in the range. */
    int mask(int index) {
      return (index == first / 8 ? 0xff >> (first % 8) : 0xff)
          & (index == last / 8 ? 0xff << (7 - last % 8) : 0xff);
    }

    Span bytes() {
      return first > last ? new Span(0, 0) : new Span((int) (first / 8), (int) (last / 8) + 1);
    }
  }

  /** A range as clients give it, with negative positions from the end. The unit is in bits. */
  private record Range(long start, long end, int unit) {
    static Range of(Execution c, int at) throws CommandException {
      if (c.count() > at + 3) {
        throw CommandException.syntax();
      }
      return new Range(
          c.count() > at ? c.integer(at) : 0,
          c.count() > at + 1 ? c.integer(at + 1) : -1,
          c.count() > at + 2 && c.either(at + 2, "bit", "byte") ? 1 : Byte.SIZE);
    }

    Bits in(byte[] value) {
      long size = (long) value.length * Byte.SIZE / unit;
      long first = Math.min(size, Math.max(0, start < 0 ? size + start : start));
      long last = Math.min(size - 1, Math.max(0, end < 0 ? size + end : end));
      return new Bits(first * unit, (last + 1) * unit - 1);
    }
  }

  private BitCommands() {}

  static void declare(Declarations d) {
    d.add("bitcount", -2, "readonly GROUPS_AND_BITS", "How many bits are set", BitCommands::count);
    d.add(
        "bitpos", -3, "readonly GROUPS_AND_BITS", "The first bit of a kind", BitCommands::position);
    d.add(
        "bitop",
        -4,
        "write denyoom GROUPS_AND_BITS",
        KeySpec.FROM_SECOND,
        "Combines values bit by bit",
        BitCommands::combine);
  }

  private static byte[] count(Execution c) throws CommandException {
    if (c.count() == 3) {
      throw CommandException.syntax();
    }
    Range range = Range.of(c, 2);
    byte[] value = c.get(1, byte[].class, NONE);
    if (range.start() < 0 && range.start() > range.end()) {
      return Resp.integer(0);
    }
    Bits bits = range.in(value);
    Span span = bits.bytes();
    c.charge(span.size() / BYTES_PER_WORK);
    long count = 0;
    for (int i = span.from(); i < span.to(); i++) {
      count += Integer.bitCount(value[i] & bits.mask(i));
    }
    return Resp.integer(count);
  }

  private static byte[] position(Execution c) throws CommandException {
    long wanted = c.integer(2);
    if (wanted != 0 && wanted != 1) {
      throw new CommandException("ERR The bit argument must be 1 or 0.");
    }
    Range range = Range.of(c, 3);
    byte[] value = c.get(1, byte[].class, null);
    if (value == null) {
      return Resp.integer(wanted == 0 ? 0 : -1);
    }
    Bits bits = range.in(value);
    Span span = bits.bytes();
    for (int i = span.from(); i < span.to(); i++) {
      int hits = (wanted == 1 ? value[i] : ~value[i]) & bits.mask(i);
      if (hits != 0) {
        c.charge((i - span.from()) / BYTES_PER_WORK);
        return Resp.integer(8L * i + Integer.numberOfLeadingZeros(hits << 24));
      }
    }
    c.charge(span.size() / BYTES_PER_WORK);
    // Unless the client gives an end, zeros follow the value.
    return Resp.integer(wanted == 0 && c.count() < 5 && span.size() > 0 ? bits.last() + 1 : -1);
  }

  private static byte[] combine(Execution c) throws CommandException {
    IntBinaryOperator operator = operator(c);
    List<byte[]> sources = new ArrayList<>();
    for (int key = 3; key < c.count(); key++) {
      sources.add(c.get(key, byte[].class, NONE));
    }
    int length = sources.stream().mapToInt(source -> source.length).max().orElseThrow();
    c.charge(sources.size(), 1 + length / BYTES_PER_WORK);
    byte[] result = new byte[length];
    Arrays.fill(result, (byte) (c.is(1, "and") ? -1 : 0));
    for (byte[] source : sources) {
      for (int i = 0; i < length; i++) {
        result[i] = (byte) operator.applyAsInt(result[i], i < source.length ? source[i] : 0);
      }
    }
    return c.store(2, result);
  }

  private static IntBinaryOperator operator(Execution c) throws CommandException {
    if (c.is(1, "not") && c.count() != 4) {
      throw new CommandException("ERR BITOP NOT must be called with a single source key.");
    }
    return switch (c.excerpt(1).toLowerCase(Locale.ROOT)) {
      case "and" -> (sum, next) -> sum & next;
      case "or" -> (sum, next) -> sum | next;
      case "xor" -> (sum, next) -> sum ^ next;
      case "not" -> (sum, next) -> ~next;
      default -> throw CommandException.syntax();
    };
  }
}
