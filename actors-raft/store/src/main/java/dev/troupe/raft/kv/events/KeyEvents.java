package dev.troupe.raft.kv.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The setting {@code notify-keyspace-events}, as bits, and the messages that it asks for. */
public final class KeyEvents {
  /** In the order in which Redis prints them. Nothing is evicted, so {@code e} is always right. */
  private static final String LETTERS = "gxeKE";

  public static final int GENERIC = 1;
  public static final int EXPIRED = 1 << 1;
  private static final int KEYSPACE = 1 << 3;
  private static final int KEYEVENT = 1 << 4;

  private KeyEvents() {}

  /** Refuses a class whose events would never come. */
  public static int parse(String letters) throws CommandException {
    int classes = 0;
    for (int i = 0; i < letters.length(); i++) {
      int bit = LETTERS.indexOf(letters.charAt(i));
      if (bit < 0) {
        throw new CommandException(
            "ERR the store has the key events K, E, g, x and e, and not '"
                + letters.charAt(i)
                + "'");
      }
      classes |= 1 << bit;
    }
    return classes;
  }

  public static String text(int classes) {
    return IntStream.range(0, LETTERS.length())
        .filter(bit -> (classes & (1 << bit)) != 0)
        .mapToObj(bit -> LETTERS.substring(bit, bit + 1))
        .collect(Collectors.joining());
  }

  static List<FeedEvent> messages(int classes, String event, byte[] key) {
    byte[] name = Databases.name(key);
    String database = "@" + Databases.of(key) + "__:";
    List<FeedEvent> messages = new ArrayList<>(2);
    if ((classes & KEYSPACE) != 0) {
      messages.add(
          new FeedEvent(
              ("__keyspace" + database + new String(name, ISO_8859_1)).getBytes(ISO_8859_1),
              event.getBytes(ISO_8859_1)));
    }
    if ((classes & KEYEVENT) != 0) {
      messages.add(new FeedEvent(("__keyevent" + database + event).getBytes(ISO_8859_1), name));
    }
    return messages;
  }
}
