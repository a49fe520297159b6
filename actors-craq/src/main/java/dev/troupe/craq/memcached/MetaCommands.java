package dev.troupe.craq.memcached;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import java.util.List;
import java.util.function.Function;

/** Parses the meta commands that bring no value, and words the results of writes. */
final class MetaCommands {
  private MetaCommands() {}

  /** Unlike noreply, the flag q hides no error. */
  static Request<?> parse(String name, List<String> words, Stats stats) {
    if (words.isEmpty()) {
      return Lines.say(Lines.ERROR, false);
    }
    try {
      MetaLine line = new MetaLine(words.get(0), words.subList(1, words.size()));
      return switch (name) {
        case "mg" -> new MetaGet(line, stats).request();
        case "ma" -> new MetaArithmetic(line, stats).request();
        case "md" -> delete(line, stats);
        default -> Lines.say("CLIENT_ERROR " + name + " is not supported: use mg", false);
      };
    } catch (Refusal why) {
      return Lines.say(why.getMessage(), false);
    }
  }

  private static Request<Result> delete(MetaLine line, Stats stats) {
    line.refuse('x', "store an empty value with ms");
    long token = line.number('C', 0);
    Expiry expiry = line.expiry('T');
    return new Request<>(
        Access.KEY,
        line.key,
        0,
        any -> {
          MetaCraq craq = line.has('C') ? any.ifToken(token) : any;
          return line.has('I') ? craq.invalidate(line.key, expiry) : craq.delete(line.key);
        },
        reply(
            line,
            result -> {
              stats.wrote(Change.DELETE, line.has('C'), result);
              return line.answer(code(result), flag -> null);
            }));
  }

  /** The function sees every result, also one whose answer is not sent. */
  static Request.Reply<Result> reply(MetaLine line, Function<Result, String> answer) {
    return (out, result, failure) -> {
      String text =
          failure != null
              ? Lines.serverError(failure)
              : Lines.error(result).orElse(answer.apply(result));
      if (failure != null || !result.isDone() || !line.has('q')) {
        Lines.line(out, text);
      }
    };
  }

  static String code(Result result) {
    return result.isDone() ? "HD" : result.status() == Result.Status.EXISTS ? "EX" : "NF";
  }
}
