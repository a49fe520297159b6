package dev.troupe.shards;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KeyPositions;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvSyntax;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Words;
import dev.troupe.raft.kv.migration.Revision;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes commands as a node of today does for a client of RESP3. */
record Said(List<String> words, int database) implements Words {
  private static final KvSettings LIMITS =
      new KvSettings(1 << 16, 1 << 20, 1 << 16, 1408 << 10, 16 << 20, Long.MAX_VALUE);

  private static final Map<String, KvSyntax.Form> FORMS =
      KvSyntax.all().stream().collect(Collectors.toMap(KvSyntax.Form::name, form -> form));

  /** A line's words are divided by blanks. */
  static byte[] command(String line) {
    return command(0, line.split(" ", -1));
  }

  static byte[] command(int database, String... words) {
    try {
      byte[] command =
          FORMS
              .get(words[0].toLowerCase(Locale.ROOT))
              .parser()
              .encode(new Said(List.of(words), database), LIMITS);
      KvCommand.addFlag(
          command,
          Revision.HIDES_DUE_KEYS.flag()
              | (KvCommand.op(command) == KvOp.EVAL
                  ? Revision.COLLECTIONS.flag()
                      | Revision.STRICT_ERRORS.flag()
                      | Revision.REACHES_SLOTS.flag()
                  : 0));
      return KeyPositions.scope(database, command);
    } catch (CommandException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static byte[] multi(byte[]... commands) {
    return KvCommand.encode(
        KvOp.EXEC, Revision.HIDES_DUE_KEYS.flag() | Revision.ATTEMPTS.flag(), 0, 0, commands);
  }

  /** The strings and scores in a reply, or else its one line. */
  static String shown(byte[] reply) {
    return "+-:_".indexOf(reply[0]) >= 0
        ? new String(reply, ISO_8859_1).strip()
        : ReplyWalk.texts(reply).stream()
            .map(text -> new String(text, ISO_8859_1))
            .collect(Collectors.joining(" "));
  }

  @Override
  public int count() {
    return words.size();
  }

  @Override
  public int length(int argument) {
    return words.get(argument).length();
  }

  @Override
  public void copyTo(int argument, byte[] target, int at) {
    System.arraycopy(words.get(argument).getBytes(ISO_8859_1), 0, target, at, length(argument));
  }

  @Override
  public String excerpt(int argument) {
    return words.get(argument);
  }

  @Override
  public boolean is(int argument, String word) {
    return words.get(argument).equalsIgnoreCase(word);
  }

  @Override
  public long nowMillis() {
    return 0;
  }

  @Override
  public long random() {
    return words.hashCode();
  }
}
