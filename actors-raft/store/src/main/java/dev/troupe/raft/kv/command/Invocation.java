package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvReader;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.Limits;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.migration.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A command with its words, as it stands in the log. The first word is the name in lower case.
 *
 * @param resp2 its client speaks RESP2, in which some replies have another shape
 * @param room the largest reply, in bytes
 * @param extra a seed; for PUBLISH the subscribers at the client's node; for BITFIELD the largest
 *     value; for a read of streams in parts the bytes to take from each; 1 for the first probe of a
 *     consumer
 * @param revisions the flag of {@link Revision#MEASURED_LIMITS}, or 0
 */
public record Invocation(
    Command command, List<byte[]> words, boolean resp2, long room, long extra, int revisions) {
  private static final int RESP2 = 1;

  /** The flag of a command that a full store refuses. */
  public static final int GROWS = 1 << 2;

  /** The flag of a command whose work may grow with its collections. */
  public static final int UNBOUNDED = 1 << 3;

  /** Checks what a client or script has said against the limits. */
  public static Invocation of(Command command, Words c, KvSettings limits) throws CommandException {
    if (!command.isServedTo(c)) {
      throw CommandException.refusal(
          "UNSUPPORTED '"
              + command.name()
              + "' is served once all members of the group are known to run a version that has it; not executed");
    }
    command.action().check(c);
    List<byte[]> words = new ArrayList<>(c.count());
    words.add(command.name().getBytes(ISO_8859_1));
    for (int i = 1; i < c.count(); i++) {
      words.add(c.bytes(i));
    }
    Limits.words(c, command.keys().positions(c), limits);
    long extra =
        command.has(Command.Trait.RANDOM)
            ? c.random()
            : command.name().equals("bitfield") ? limits.maxValueBytes() : 0;
    return new Invocation(
        command, words, c.isResp2(), limits.maxReplyBytes(), extra, revisions(c::has));
  }

  /** From an encoded command on collections; null if it is malformed. */
  public static Invocation decode(KvReader ask) {
    List<byte[]> words = ask.arguments();
    Command command =
        words.isEmpty() ? null : CollectionCommands.named(new String(words.get(0), ISO_8859_1));
    return command == null
            || command.writes() == ask.op().isQuery()
            || !Command.fits(command.arity(), words.size())
        ? null
        : new Invocation(
            command, words, ask.has(RESP2), ask.wholeNumber(), ask.second(), revisions(ask::has));
  }

  private static int revisions(Predicate<Revision> has) {
    return has.test(Revision.MEASURED_LIMITS) ? Revision.MEASURED_LIMITS.flag() : 0;
  }

  private boolean isMeasured() {
    return Revision.MEASURED_LIMITS.isIn(revisions);
  }

  public byte[] encode() {
    int flags =
        Revision.HIDES_DUE_KEYS.flag()
            | (resp2 ? RESP2 : 0)
            | revisions
            | (isMeasured() && isUnbounded() ? UNBOUNDED : 0)
            | (command.has(Command.Trait.BULKY) ? KvCommand.BULKY : 0)
            | (Command.grows(command.flags(), new WordList(words)) ? GROWS : 0);
    KvOp op = command.writes() ? KvOp.COLLECTION_WRITE : KvOp.COLLECTION_QUERY;
    return KvCommand.encode(op, flags, room, extra, words.toArray(byte[][]::new));
  }

  /** Redis calls a pop fast, whatever its count. */
  private boolean isUnbounded() {
    boolean takesOne =
        command.has(Command.Trait.MOVES) || command.keys().equals(KeySpec.BEFORE_TIMEOUT);
    boolean counted = command.has(Command.Trait.BULKY) && command.arity() < 0 && words.size() > 2;
    return !takesOne && (counted || !command.flags().contains("fast"));
  }

  public int[] keyPositions() {
    return command.keys().positions(new WordList(words));
  }

  public List<byte[]> keys() {
    return IntStream.of(keyPositions()).mapToObj(words::get).toList();
  }

  /**
   * Lets a read of streams end before its reply would be refused, which it would be at each try.
   */
  public Invocation inParts() {
    return isMeasured() ? withExtra(ReadOptions.share(this)) : this;
  }

  public Invocation withExtra(long other) {
    return new Invocation(command, words, resp2, room, other, revisions);
  }

  Invocation withWords(List<byte[]> others) {
    return new Invocation(command, others, resp2, room, extra, revisions);
  }

  /** Another command for the same client. */
  Invocation sibling(String name, byte[]... arguments) {
    List<byte[]> all = new ArrayList<>(List.of(arguments));
    all.add(0, name.getBytes(ISO_8859_1));
    return new Invocation(CollectionCommands.named(name), all, resp2, room, 0, revisions);
  }

  /**
   * Executes it whole, or not at all.
   *
   * @param spaceLeft for the reply, within a transaction
   */
  public byte[] run(Keyspace keyspace, long spaceLeft) throws CommandException {
    return new Execution(this, keyspace, Math.min(room, spaceLeft)).run();
  }
}
