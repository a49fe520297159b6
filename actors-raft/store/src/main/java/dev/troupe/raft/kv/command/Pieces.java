package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Resp;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A command over keys of several groups, as commands on one key each. So a long list stays in its
 * group, and only the moved element travels.
 *
 * @param trials are run on the keys as they are, and their effects are dropped
 * @param combine takes the trials' replies
 */
public record Pieces(List<byte[]> trials, Function<List<byte[]>, Outcome> combine) {
  /** The command's reply, and the commands that have its effect. */
  public record Outcome(byte[] reply, List<byte[]> effects) {}

  private static final byte[] ONE = {'1'};

  /**
   * A blocked reader takes no more from all its streams, since the replies must fit a log entry.
   */
  private static final long READ_BYTES = 256 << 10;

  /** A command whose keys are all in one group. */
  public static Pieces whole(byte[] command) {
    List<byte[]> effects = KvCommand.op(command).isQuery() ? List.of() : List.of(command);
    return new Pieces(List.of(command), replies -> new Outcome(replies.get(0), effects));
  }

  /** Empty for a command that needs the values of its keys together. */
  public static Optional<Pieces> of(Invocation command) {
    if (command.command().has(Command.Trait.FIRST_KEY)) {
      return Optional.of(firstKey(command));
    } else if (command.command().has(Command.Trait.MOVES)) {
      return Optional.of(
          command.command().group().equals("set") ? setMove(command) : listMove(command));
    } else if (command.command().keys().equals(KeySpec.STREAMS)) {
      return Optional.of(eachStream(command));
    }
    return Optional.empty();
  }

  private static Pieces failing(CommandException why) {
    return new Pieces(List.of(), none -> new Outcome(Resp.error(why.getMessage()), List.of()));
  }

  private static Pieces firstKey(Invocation command) {
    int[] keys = command.keyPositions();
    List<byte[]> trials = new ArrayList<>();
    for (int key : keys) {
      List<byte[]> words = new ArrayList<>(command.words().subList(0, keys[0]));
      if (command.command().keys().countAt() > 0) {
        words.set(keys[0] - 1, ONE);
      }
      words.add(command.words().get(key));
      words.addAll(command.words().subList(keys[keys.length - 1] + 1, command.words().size()));
      if (!Command.fits(command.command().arity(), words.size())) {
        return failing(CommandException.syntax());
      }
      trials.add(command.withWords(words).encode());
    }
    return new Pieces(
        trials,
        replies -> {
          for (int i = 0; i < replies.size(); i++) {
            if (!Resp.isNull(replies.get(i))) {
              return new Outcome(replies.get(i), List.of(trials.get(i)));
            }
          }
          return new Outcome(replies.get(0), List.of());
        });
  }

  private static Pieces eachStream(Invocation command) {
    try {
      ReadOptions.of(new WordList(command.words()));
    } catch (CommandException e) {
      return failing(e);
    }
    int[] keys = command.keyPositions();
    Invocation bounded = command.withExtra(Math.min(command.extra(), 1 + READ_BYTES / keys.length));
    List<byte[]> trials = new ArrayList<>();
    for (int key : keys) {
      List<byte[]> words = new ArrayList<>(command.words().subList(0, keys[0]));
      Collections.addAll(words, command.words().get(key), command.words().get(key + keys.length));
      trials.add(bounded.withWords(words).encode());
    }
    List<byte[]> effects = command.command().writes() ? trials : List.of();
    return new Pieces(
        trials,
        replies ->
            replies.stream()
                .filter(reply -> reply[0] == '-')
                .findFirst()
                .map(error -> new Outcome(error, List.of()))
                .orElseGet(() -> new Outcome(joined(replies), effects)));
  }

  /** Each reply is null, or an array or map with one stream. */
  private static byte[] joined(List<byte[]> replies) {
    List<byte[]> found = replies.stream().filter(reply -> !Resp.isNull(reply)).toList();
    if (found.isEmpty()) {
      return replies.get(0);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(found.get(0)[0]);
    out.writeBytes((found.size() + "\r\n").getBytes(ISO_8859_1));
    int head = "*1\r\n".length();
    found.forEach(reply -> out.write(reply, head, reply.length - head));
    return out.toByteArray();
  }

  private static Pieces listMove(Invocation command) {
    byte[] source = command.words().get(1);
    byte[] target = command.words().get(2);
    ListPops.Ends ends;
    try {
      ends = ListPops.Ends.of(new WordList(command.words()));
    } catch (CommandException e) {
      return failing(e);
    }
    byte[] pop = command.sibling(ends.fromLeft() ? "lpop" : "rpop", source).encode();
    return new Pieces(
        List.of(pop, command.sibling("llen", target).encode()),
        replies -> {
          byte[] item = replies.get(0);
          if (item[0] != '$' || replies.get(1)[0] == '-') {
            return new Outcome(replies.get(item[0] != '$' ? 0 : 1), List.of());
          }
          return new Outcome(
              item,
              List.of(
                  pop,
                  command
                      .sibling(ends.toLeft() ? "lpush" : "rpush", target, ReplyWalk.text(item))
                      .encode()));
        });
  }

  private static Pieces setMove(Invocation command) {
    byte[] source = command.words().get(1);
    byte[] target = command.words().get(2);
    byte[] remove = command.sibling("srem", source, command.words().get(3)).encode();
    byte[] add = command.sibling("sadd", target, command.words().get(3)).encode();
    return new Pieces(
        List.of(command.sibling("scard", source).encode(), remove, add),
        replies -> {
          if (!Arrays.equals(replies.get(0), Resp.integer(0)) && replies.get(2)[0] == '-') {
            return new Outcome(replies.get(2), List.of());
          }
          boolean moves = Arrays.equals(replies.get(1), Resp.integer(1));
          return new Outcome(replies.get(1), moves ? List.of(remove, add) : List.of());
        });
  }
}
