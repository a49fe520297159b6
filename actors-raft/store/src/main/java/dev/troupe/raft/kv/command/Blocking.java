package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A blocking command, for the node that waits. It tells from plain reads whether an attempt is
 * worth a log entry. For one thread.
 */
public final class Blocking {
  /** A reply may be larger than a log entry. */
  private static final long PUSH_BYTES = 256 << 10;

  private static final long WORD_OVERHEAD = 32;

  private final long timeoutMillis;
  private final boolean lowEnd;
  private final List<byte[]> keys;
  private final ReadOptions read; // null unless it reads streams
  private Invocation command;
  private boolean probed;

  private Blocking(Invocation command, long timeoutMillis, boolean lowEnd, ReadOptions read) {
    this.read = read;
    this.command = command;
    this.timeoutMillis = timeoutMillis;
    this.lowEnd = lowEnd;
    this.keys =
        command.command().has(Command.Trait.MOVES) ? command.keys().subList(0, 1) : command.keys();
  }

  /** Empty if the command does not wait. Throws if its words are wrong. */
  public static Optional<Blocking> of(Invocation command) throws CommandException {
    WordList c = new WordList(command.words());
    Command declared = command.command();
    if (declared.keys().equals(KeySpec.STREAMS)) {
      return ofStreams(command, c);
    } else if (declared.keys().countAt() > 0) {
      MultiPop pop =
          declared.group().equals("list")
              ? MultiPop.of(c, 2, "left", "right")
              : MultiPop.of(c, 2, "min", "max");
      return Optional.of(new Blocking(command, c.timeout(1), pop.lowEnd(), null));
    }
    boolean lowEnd =
        declared.has(Command.Trait.MOVES)
            ? ListPops.Ends.of(c).fromLeft()
            : declared.name().equals("blpop");
    return Optional.of(new Blocking(command, c.timeout(c.count() - 1), lowEnd, null));
  }

  private static Optional<Blocking> ofStreams(Invocation command, WordList c)
      throws CommandException {
    ReadOptions read = ReadOptions.of(c);
    int[] keys = command.keyPositions();
    boolean ofHistory =
        read.groupAt() > 0 && IntStream.of(keys).anyMatch(key -> !c.is(key + keys.length, ">"));
    if (read.blockMillis() < 0 || ofHistory) {
      return Optional.empty();
    }
    return Optional.of(new Blocking(command.inParts(), read.blockMillis(), true, read));
  }

  /** 0 is for ever. */
  public long timeoutMillis() {
    return timeoutMillis;
  }

  /** The keys whose elements it waits for. */
  public List<byte[]> keys() {
    return keys;
  }

  /** The type for which it waits. */
  public ValueType type() {
    return read != null ? ValueType.STREAM : isOfLists() ? ValueType.LIST : ValueType.ZSET;
  }

  /** The consumer group for which it reads, or null. */
  public String group() {
    return read == null || read.groupAt() == 0
        ? null
        : new WordList(command.words()).text(read.groupAt());
  }

  /** False for XREAD, whose entries stay for other readers. */
  public boolean consumes() {
    return command.command().writes();
  }

  /** The command that answers at once, with null if there is nothing. */
  public byte[] attempt() {
    return command.encode();
  }

  /** The reply when its time is over. */
  public byte[] nothing() {
    return Execution.nullArray(command.resp2());
  }

  /** The query for one of its keys. */
  public byte[] probe(int key) {
    if (group() != null) {
      List<byte[]> words = command.words();
      return command
          .sibling(
              "troupe.xunread",
              keys.get(key),
              words.get(read.groupAt()),
              words.get(read.groupAt() + 1))
          .withExtra(probed ? 0 : 1)
          .encode();
    }
    return (consumes()
            ? command.sibling(isOfLists() ? "llen" : "zcard", keys.get(key))
            : command.sibling(
                "xrevrange", keys.get(key), ascii("+"), ascii("-"), ascii("count"), ascii("1")))
        .encode();
  }

  /**
   * How many waiters a key can serve, by the reply to its probe; negative if an attempt would get
   * an error, or must make a note of its consumer. The first probe of a stream settles what {@code
   * $} means.
   */
  public long available(int key, byte[] reply) {
    probed = true;
    if (reply[0] == '-' || Resp.isNull(reply)) {
      return -1;
    }
    if (consumes()) {
      long elements = new ReplyWalk(reply).step();
      return read == null || elements == 0 ? elements : 1 + (elements - 1) / read.count();
    }
    List<byte[]> newest = ReplyWalk.elements(reply);
    byte[] last =
        newest.isEmpty() ? ascii("0-0") : ReplyWalk.text(ReplyWalk.elements(newest.get(0)).get(0));
    List<byte[]> words = new ArrayList<>(command.words());
    int idAt = words.size() - keys.size() + key;
    String wanted = new String(words.get(idAt), ISO_8859_1);
    if (wanted.equals("+") && !newest.isEmpty()) {
      return Long.MAX_VALUE;
    } else if (wanted.equals("$") || wanted.equals("+")) {
      words.set(idAt, last);
      command = command.withWords(words);
      return 0;
    }
    try {
      return StreamIds.parse(new String(last, ISO_8859_1), 0).compareTo(StreamIds.parse(wanted, 0))
              > 0
          ? Long.MAX_VALUE
          : 0;
    } catch (CommandException noId) {
      return -1;
    }
  }

  /**
   * The commands that put back what a reply has taken, for a client that is gone; in their order.
   */
  public List<byte[]> giveBack(byte[] reply) {
    if (!command.command().has(Command.Trait.FIRST_KEY) || reply[0] != '*' || Resp.isNull(reply)) {
      return List.of();
    }
    List<byte[]> taken = ReplyWalk.texts(reply);
    byte[] key = Databases.qualify(Databases.of(keys.get(0)), taken.remove(0));
    // The last item goes back first, and a score before its member.
    Collections.reverse(taken);
    int step = isOfLists() ? 1 : 2;
    List<byte[]> commands = new ArrayList<>();
    long bytes = 0;
    int from = 0;
    for (int at = 0; at < taken.size(); at += step) {
      long more = WORD_OVERHEAD + taken.get(at + step - 1).length;
      if (at > from && bytes + more > PUSH_BYTES) {
        commands.add(push(key, taken.subList(from, at)));
        from = at;
        bytes = 0;
      }
      bytes += more;
    }
    commands.add(push(key, taken.subList(from, taken.size())));
    return commands;
  }

  private byte[] push(byte[] key, List<byte[]> elements) {
    List<byte[]> words = new ArrayList<>(isOfLists() ? List.of(key) : List.of(key, ascii("nx")));
    words.addAll(elements);
    return command
        .sibling(!isOfLists() ? "zadd" : lowEnd ? "lpush" : "rpush", words.toArray(byte[][]::new))
        .encode();
  }

  private boolean isOfLists() {
    return command.command().group().equals("list");
  }

  private static byte[] ascii(String word) {
    return word.getBytes(ISO_8859_1);
  }
}
