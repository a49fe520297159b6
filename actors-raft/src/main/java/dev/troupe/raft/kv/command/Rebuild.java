package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.value.Element;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.raft.kv.value.Scores;
import dev.troupe.raft.kv.value.StreamId;
import dev.troupe.raft.kv.value.StreamValue;
import dev.troupe.raft.kv.value.Unordered;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * The ordinary commands that make a collection again from its fragments, as a restore sends them.
 */
@InternalApi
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
    for (Element entry : fragment.elements()) {
      List<byte[]> words =
          new ArrayList<>(List.of(ascii("XADD"), key, ascii(StreamId.of(entry.name()).toString())));
      words.addAll(StreamValue.fields(entry));
      commands.add(words.toArray(byte[][]::new));
    }
    if (fragment.total() == 0) {
      commands.add(
          new byte[][] {ascii("XADD"), key, ascii("MAXLEN"), ascii("0"), ascii("0-1"), {}, {}});
    }
    if (fragment.isLast()) {
      commands.add(
          new byte[][] {
            ascii("XSETID"),
            key,
            ascii(stream.lastId().toString()),
            ascii("MAXDELETEDID"),
            ascii(stream.lastDeleted().toString())
          });
    }
    return commands;
  }

  private static byte[] ascii(String word) {
    return word.getBytes(ISO_8859_1);
  }
}
