package dev.troupe.craq.memcached;

import dev.troupe.craq.Craq;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** One {@code ms}. */
final class MetaSet {
  private final MetaLine line;
  private final Stats stats;
  private final Change change;
  private final int flags;
  private final Expiry expiry;
  private final Expiry vivify;
  private final OptionalLong token;

  private MetaSet(MetaLine line, Stats stats) {
    this.line = line;
    this.stats = stats;
    change = mode(line);
    flags = Fields.flags(line.text('F', "0"));
    expiry = line.has('T') ? line.expiry('T') : Expiry.NEVER;
    vivify = joins() ? line.expiry('N') : null;
    long given = line.number('C', 0);
    boolean compares = joins() ? given != 0 : line.has('C') && change != Change.ADD;
    token = compares ? OptionalLong.of(given) : OptionalLong.empty();
    if (joins()) {
      line.refuse('s', "ask mg for the size after an append or prepend");
    } else if (compares) {
      line.refuse('I', "a value with an old CAS value is never stored");
    }
  }

  static Storage parse(List<String> words, Stats stats) {
    int bytes = words.size() < 2 ? -1 : Fields.length(words.get(1));
    // A second number may be the true length, behind a key with a blank.
    if (bytes < 0 || words.stream().skip(2).anyMatch(word -> Character.isDigit(word.charAt(0)))) {
      return Storage.ofUnknownLength(words.isEmpty() ? Lines.ERROR : Lines.BAD_FORMAT);
    }
    Key outdated = null;
    try {
      MetaLine line = new MetaLine(words.get(0), words.subList(2, words.size()));
      outdated = mode(line) == Change.SET && !line.has('C') ? line.key : null;
      return Storage.accepted(bytes, new MetaSet(line, stats)::request);
    } catch (Refusal why) {
      return Storage.refused(bytes, why, outdated, false);
    }
  }

  private static Change mode(MetaLine line) {
    return switch (line.text('M', "S")) {
      case "S" -> Change.SET;
      case "E" -> Change.ADD;
      case "R" -> Change.REPLACE;
      case "A" -> Change.APPEND;
      case "P" -> Change.PREPEND;
      default -> throw Refusal.malformed("CLIENT_ERROR invalid mode for ms M token");
    };
  }

  private boolean joins() {
    return change == Change.APPEND || change == Change.PREPEND;
  }

  private Request<Result> request(byte[] value) {
    return new Request<>(
        Access.KEY,
        line.key,
        value.length,
        craq -> store(craq, value),
        MetaCommands.reply(line, result -> answer(result, value.length)));
  }

  private CompletionStage<Result> store(Craq craq, byte[] value) {
    Supplier<CompletionStage<Result>> store =
        () -> change.store(craq, token, line.key, value, flags, expiry);
    return vivify == null
        ? store.get()
        : Attempts.changeOrAdd(store, () -> craq.add(line.key, value, flags, vivify));
  }

  private String answer(Result result, int bytes) {
    stats.wrote(change, token.isPresent(), result);
    boolean compared =
        token.isPresent() && !(joins() && result.status() == Result.Status.NOT_FOUND);
    return line.answer(
        result.isDone() || compared ? MetaCommands.code(result) : "NS",
        flag ->
            switch (flag) {
              case 'c' -> result.token();
              case 's' -> bytes;
              default -> null;
            });
  }
}
