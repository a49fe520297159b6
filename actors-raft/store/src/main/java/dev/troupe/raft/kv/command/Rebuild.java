package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.raft.kv.value.GroupRecord;
import dev.troupe.raft.kv.value.GroupRecord.Consumer;
import dev.troupe.raft.kv.value.GroupRecord.Group;
import dev.troupe.raft.kv.value.GroupRecord.Pending;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import dev.troupe.raft.kv.value.Unordered;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The commands that make a collection again from its fragments, as a restore sends them. */
public final class Rebuild {
  private Rebuild() {}

  /** The fragments of a key must come in their order. */
  public static List<byte[][]> commands(byte[] key, Fragment fragment) {
    if (fragment.empty() instanceof StreamValue stream) {
      return ofStream(key, fragment, stream);
    }
    ValueType type = fragment.empty().type();
    String name =
        switch (type) {
          case LIST -> "RPUSH";
          case SET -> "SADD";
          case HASH -> "HSET";
          default -> "ZADD";
        };
    List<byte[]> words = new ArrayList<>(List.of(ascii(name), key));
    for (Element e :
        fragment.value() instanceof Unordered unordered ? unordered.shown() : fragment.elements()) {
      if (type == ValueType.ZSET) {
        words.add(ascii(Scores.text(e.score())));
      }
      words.add(e.name());
      if (type == ValueType.HASH) {
        words.add(e.value());
      }
    }
    return List.<byte[][]>of(words.toArray(byte[][]::new));
  }

  private static List<byte[][]> ofStream(byte[] key, Fragment fragment, StreamValue stream) {
    List<byte[][]> commands = new ArrayList<>();
    for (Element part : fragment.elements()) {
      GroupRecord record = GroupRecord.isOne(part) ? GroupRecord.of(part) : null;
      if (record instanceof Group g) {
        commands.add(words("XGROUP", "CREATE", key, g.name(), 0, "MKSTREAM"));
        commands.add(marks(key, stream, stream.countsEntries())); // that count bounds ENTRIESREAD
        commands.add(
            words("XGROUP", "SETID", key, g.name(), g.lastId(), "ENTRIESREAD", g.entriesRead()));
      } else {
        commands.add(record == null ? ofEntry(key, part) : ofRecord(key, record));
      }
    }
    if (fragment.total() == 0) {
      commands.add(words("XADD", key, "MAXLEN", 0, "0-1", "", ""));
    }
    if (fragment.isLast()) {
      commands.add(marks(key, stream, stream.countsEntries() || fragment.total() == 0));
    }
    return commands;
  }

  private static byte[][] marks(byte[] key, StreamValue stream, boolean withCount) {
    byte[][] all =
        words(
            "XSETID",
            key,
            stream.lastId(),
            "MAXDELETEDID",
            stream.lastDeleted(),
            "ENTRIESADDED",
            stream.entriesAdded());
    return withCount ? all : Arrays.copyOf(all, all.length - 2);
  }

  private static byte[][] ofEntry(byte[] key, Element entry) {
    List<byte[]> words = new ArrayList<>(List.of(words("XADD", key, StreamId.of(entry.name()))));
    words.addAll(StreamValue.fields(entry));
    return words.toArray(byte[][]::new);
  }

  private static byte[][] ofRecord(byte[] key, GroupRecord record) {
    if (record instanceof Consumer c) {
      return words("TROUPE.XRESTORE", key, c.group(), c.name(), "SEEN", c.seenAt(), c.activeAt());
    }
    Pending p = (Pending) record;
    return words(
        "TROUPE.XRESTORE", key, p.group(), p.consumer(), p.id(), p.deliveredAt(), p.deliveries());
  }

  private static byte[][] words(Object... words) {
    return Stream.of(words)
        .map(word -> word instanceof byte[] bytes ? bytes : ascii(word.toString()))
        .toArray(byte[][]::new);
  }

  private static byte[] ascii(String word) {
    return word.getBytes(ISO_8859_1);
  }
}
