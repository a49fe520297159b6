package dev.troupe.raft.kv.dump;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.ListValue;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import dev.troupe.raft.kv.value.StreamValue;
import dev.troupe.raft.kv.value.Unordered;
import dev.troupe.raft.kv.value.ValueType;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A dump: a type, the value in RDB encoding, the RDB version, and a CRC-64 of all that. */
public final class DumpFormat {
  private static final int STRING = 0;
  private static final int LIST = 1;
  private static final int SET = 2;
  private static final int HASH = 4;
  private static final int ZSET = 5;
  private static final int LIST_ZIPLIST = 10;
  private static final int SET_INTSET = 11;
  private static final int ZSET_ZIPLIST = 12;
  private static final int HASH_ZIPLIST = 13;
  private static final int LIST_QUICKLIST = 14;
  static final int STREAM = 15;
  private static final int HASH_LISTPACK = 16;
  private static final int ZSET_LISTPACK = 17;
  private static final int LIST_QUICKLIST_2 = 18;
  static final int STREAM_2 = 19;
  private static final int SET_LISTPACK = 20;
  static final int STREAM_3 = 21;
  static final int STREAM_4 = 26;
  static final int STREAM_5 = 27;
  private static final int PLAIN_NODE = 1;

  private static final short VERSION = 9; // Redis 5 and later read it
  private static final short VERSION_OF_STREAM_2 = 10; // Redis 7.0
  private static final int FOOTER = Short.BYTES + Long.BYTES;
  private static final long JONES_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
  private static final long[] CRC = new long[256];

  static {
    for (int i = 0; i < CRC.length; i++) {
      long crc = i;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ JONES_POLYNOMIAL;
      }
      CRC[i] = crc;
    }
  }

  private DumpFormat() {}

  public static byte[] write(byte[] value) {
    ByteBuffer out = ByteBuffer.allocate(2 + Integer.BYTES + value.length + FOOTER);
    return seal(
        out.put((byte) STRING)
            .put((byte) RdbInput.LENGTH_32)
            .putInt(value.length)
            .put(value)
            .array());
  }

  /** In the plain encodings, which every Redis converts as it likes. */
  public static byte[] write(Aggregate value) {
    RdbOutput out = new RdbOutput();
    if (value instanceof StreamValue stream) {
      StreamDump.write(stream, out);
    } else {
      out.write(
          switch (value.type()) {
            case LIST -> LIST;
            case SET -> SET;
            case HASH -> HASH;
            default -> ZSET;
          });
      out.length(value.size());
      for (Element e :
          value instanceof Unordered unordered ? unordered.shown() : value.elements()) {
        out.string(e.name());
        if (value.type() == ValueType.HASH) {
          out.string(e.value());
        } else if (value.type() == ValueType.ZSET) {
          out.little(e.number(), Long.BYTES);
        }
      }
    }
    return seal(Arrays.copyOf(out.toByteArray(), out.size() + FOOTER));
  }

  /** Fills the footer. */
  private static byte[] seal(byte[] dump) {
    ByteBuffer footer =
        ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN).position(dump.length - FOOTER);
    footer.putShort(dump[0] == STREAM_2 ? VERSION_OF_STREAM_2 : VERSION).putLong(crc(dump));
    return dump;
  }

  /** False if the dump is of a string, or damaged. */
  public static boolean isCollection(byte[] dump) {
    return dump.length > 0 && dump[0] != STRING;
  }

  /** Reads a string. */
  public static byte[] read(byte[] dump, int maxValueBytes) throws CommandException {
    RdbInput in = open(dump, maxValueBytes, Long.MAX_VALUE);
    if (isCollection(dump)) {
      throw new CommandException("ERR Bad data format: the store holds strings only");
    }
    return in.whole(in::string);
  }

  /**
   * Reads a collection, whose strings may unpack to so many bytes each, and together. Without
   * {@code withGroups} a stream loses its counters, and must have no consumer groups.
   */
  public static Aggregate readCollection(
      byte[] dump, int maxValueBytes, int maxBytes, boolean withGroups) throws CommandException {
    RdbInput in = open(dump, maxValueBytes, maxBytes);
    Aggregate value = in.whole(() -> collection(dump[0], in, withGroups));
    if (value.isEmpty() && value.type() != ValueType.STREAM) {
      throw RdbInput.badFormat();
    }
    return value;
  }

  private static RdbInput open(byte[] dump, int maxValueBytes, long maxBytes)
      throws CommandException {
    ByteBuffer in = ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN);
    if (dump.length <= FOOTER || in.getLong(dump.length - Long.BYTES) != crc(dump)) {
      throw new CommandException("ERR DUMP payload version or checksum are wrong");
    }
    return new RdbInput(in.limit(dump.length - FOOTER).position(1), maxValueBytes, maxBytes);
  }

  private static Aggregate collection(int type, RdbInput in, boolean withGroups)
      throws CommandException {
    return switch (type) {
      case LIST -> list(in.strings(1));
      case LIST_ZIPLIST -> list(in.ziplist());
      case LIST_QUICKLIST, LIST_QUICKLIST_2 -> list(quicklist(in, type == LIST_QUICKLIST_2));
      case SET -> unordered(SetValue.EMPTY, in.strings(1), 1);
      case SET_INTSET -> unordered(SetValue.EMPTY, in.intset(), 1);
      case SET_LISTPACK -> unordered(SetValue.EMPTY, in.listpack(), 1);
      case HASH -> unordered(HashValue.EMPTY, in.strings(2), 2);
      case HASH_ZIPLIST -> unordered(HashValue.EMPTY, in.ziplist(), 2);
      case HASH_LISTPACK -> unordered(HashValue.EMPTY, in.listpack(), 2);
      case ZSET -> sorted(binaryScores(in));
      case ZSET_ZIPLIST -> sorted(textScores(in.ziplist()));
      case ZSET_LISTPACK -> sorted(textScores(in.listpack()));
      case STREAM, STREAM_2, STREAM_3, STREAM_4, STREAM_5 -> StreamDump.read(in, type, withGroups);
      default ->
          throw new CommandException(
              "ERR Bad data format: the store lacks the type "
                  + type
                  + " of RDB, such as fields that expire");
    };
  }

  private static List<byte[]> quicklist(RdbInput in, boolean ofListpacks) throws CommandException {
    List<byte[]> items = new ArrayList<>();
    for (long nodes = in.length(); nodes > 0; nodes--) {
      items.addAll(
          !ofListpacks
              ? in.ziplist()
              : in.length() == PLAIN_NODE ? List.of(in.string()) : in.listpack());
    }
    return items;
  }

  private static ListValue list(List<byte[]> items) {
    return ListValue.EMPTY.extend(items.stream().map(Element::item).toList());
  }

  private static Unordered unordered(Unordered empty, List<byte[]> words, int step)
      throws CommandException {
    Unordered value = empty;
    for (int i = 0; i < words.size(); i += step) {
      value = value.with(words.get(i), step == 1 ? null : words.get(i + 1));
    }
    if (value.size() * step != words.size()) {
      throw RdbInput.badFormat();
    }
    return value;
  }

  private static List<Element> binaryScores(RdbInput in) throws CommandException {
    List<Element> members = new ArrayList<>();
    for (long left = in.length(); left > 0; left--) {
      members.add(Element.scored(in.string(), in.score()));
    }
    return members;
  }

  private static List<Element> textScores(List<byte[]> words) {
    return IntStream.range(0, (words.size() + 1) / 2)
        .mapToObj(i -> Element.scored(words.get(2 * i), Scores.parse(words.get(2 * i + 1))))
        .toList();
  }

  private static SortedSetValue sorted(List<Element> members) throws CommandException {
    Set<ByteBuffer> names = new HashSet<>();
    if (members.stream()
        .anyMatch(e -> Double.isNaN(e.score()) || !names.add(ByteBuffer.wrap(e.name())))) {
      throw RdbInput.badFormat();
    }
    return SortedSetValue.of(members);
  }

  static long crc(byte[] dump) {
    long crc = 0;
    for (int i = 0; i < dump.length - Long.BYTES; i++) {
      crc = CRC[(int) (crc ^ dump[i]) & 0xff] ^ (crc >>> 8);
    }
    return crc;
  }
}
