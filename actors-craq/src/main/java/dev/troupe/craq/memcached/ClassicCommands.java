package dev.troupe.craq.memcached;

import static dev.troupe.craq.memcached.Lines.BAD_FORMAT;
import static dev.troupe.craq.memcached.Lines.ERROR;
import static dev.troupe.craq.memcached.Lines.line;
import static dev.troupe.craq.memcached.Lines.say;
import static dev.troupe.craq.memcached.Lines.sayAndClose;
import static dev.troupe.craq.memcached.Lines.serverError;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Parses the text commands that are neither retrievals nor meta commands. */
final class ClassicCommands {
  static final String BAD_EXPTIME = "CLIENT_ERROR invalid exptime argument";

  private final Stats stats;

  ClassicCommands(Stats stats) {
    this.stats = stats;
  }

  /** For those that bring no value. */
  Request<?> parse(String name, List<String> words) {
    boolean quiet = words.size() > (name.equals("delete") ? 1 : 0) && endsWithNoreply(words);
    try {
      return command(name, words, quiet).silentIf(quiet);
    } catch (Refusal why) {
      return say(why.getMessage(), quiet);
    }
  }

  private static boolean endsWithNoreply(List<String> words) {
    return words.get(words.size() - 1).equals("noreply");
  }

  private Request<?> command(String name, List<String> all, boolean quiet) {
    return switch (name) {
      case "delete" -> delete(all, quiet);
      case "incr" -> count(Change.INCR, all, quiet);
      case "decr" -> count(Change.DECR, all, quiet);
      case "touch" -> touch(all, quiet);
      case "flush_all" -> flush(all, quiet);
      case "stats" -> stats(String.join(" ", all));
      case "version" -> say("VERSION " + Stats.VERSION, false);
      case "verbosity" -> all.isEmpty() || all.size() > 2 ? say(ERROR, false) : say("OK", quiet);
      case "quit" -> Request.close(out -> {});
      default -> unknown(all);
    };
  }

  private static Request<?> unknown(List<String> arguments) {
    // Any web page can post to a loopback port, and the lines of its body would be commands.
    if (arguments.stream().anyMatch(word -> word.startsWith("HTTP/"))) {
      return Request.close(out -> {});
    }
    boolean mayBringValue = arguments.stream().skip(1).anyMatch(word -> Fields.length(word) >= 0);
    return mayBringValue ? sayAndClose(ERROR) : say(ERROR, false);
  }

  Storage storage(String name, List<String> words) {
    int needed = name.equals("cas") ? 5 : 4;
    if (words.size() < needed || words.size() > needed + 1) {
      return Storage.ofUnknownLength(ERROR);
    }
    int bytes = Fields.length(words.get(3));
    boolean quiet = endsWithNoreply(words);
    // A surplus number may be the true length, behind a key with a blank.
    if (bytes < 0 || (words.size() > needed && !quiet && Fields.length(words.get(needed)) >= 0)) {
      return Storage.ofUnknownLength(BAD_FORMAT);
    }
    Key key = null;
    try {
      key = Fields.key(words.get(0));
      return Storage.accepted(bytes, store(name, key, words, quiet));
    } catch (Refusal why) {
      return Storage.refused(bytes, why, name.equals("set") ? key : null, quiet);
    }
  }

  private Function<byte[], Request<?>> store(
      String name, Key key, List<String> words, boolean quiet) {
    boolean cas = name.equals("cas");
    Change change = cas ? Change.SET : Change.valueOf(name.toUpperCase(Locale.ROOT));
    int flags = Fields.flags(words.get(1));
    Expiry expiry = Fields.expiry(words.get(2), BAD_FORMAT);
    OptionalLong token =
        cas ? OptionalLong.of(Fields.unsigned(words.get(4), BAD_FORMAT)) : OptionalLong.empty();
    return value ->
        new Request<Result>(
            Access.KEY,
            key,
            value.length,
            craq -> change.store(craq, token, key, value, flags, expiry),
            reply(change, cas, quiet),
            quiet);
  }

  /** Old clients send a time behind the key, which must be 0. */
  private Request<?> delete(List<String> words, boolean quiet) {
    if (words.isEmpty() || words.size() > 3) {
      return say(ERROR, false);
    }
    List<String> time = words.subList(1, words.size() - (quiet ? 1 : 0));
    if (!time.isEmpty() && !time.equals(List.of("0"))) {
      return say(BAD_FORMAT + ".  Usage: delete <key> [noreply]", quiet);
    }
    Key key = Fields.key(words.get(0));
    return change(Change.DELETE, key, craq -> craq.delete(key), quiet);
  }

  private Request<?> count(Change change, List<String> words, boolean quiet) {
    if (words.size() < 2 || words.size() > 3) {
      return say(ERROR, false);
    }
    Key key = Fields.key(words.get(0));
    long delta = Fields.unsigned(words.get(1), "CLIENT_ERROR invalid numeric delta argument");
    return change(
        change,
        key,
        craq -> change == Change.INCR ? craq.increment(key, delta) : craq.decrement(key, delta),
        quiet);
  }

  private Request<?> touch(List<String> words, boolean quiet) {
    if (words.size() < 2 || words.size() > 3) {
      return say(ERROR, false);
    }
    Key key = Fields.key(words.get(0));
    Expiry expiry = Fields.expiry(words.get(1), BAD_EXPTIME);
    return change(Change.TOUCH, key, craq -> craq.touch(key, expiry), quiet);
  }

  private Request<?> change(
      Change change, Key key, Function<MetaCraq, CompletionStage<Result>> call, boolean quiet) {
    return new Request<>(Access.KEY, key, 0, call, reply(change, false, quiet));
  }

  /** A client that has said noreply would take even an error for the next command's answer. */
  private Request.Reply<Result> reply(Change change, boolean cas, boolean quiet) {
    return (out, result, failure) -> {
      if (failure == null) {
        stats.wrote(change, cas, result);
      }
      if (!quiet) {
        line(out, failure == null ? text(change, cas, result) : serverError(failure));
      }
    };
  }

  private static String text(Change change, boolean cas, Result result) {
    String done =
        switch (change) {
          case DELETE -> "DELETED";
          case TOUCH -> "TOUCHED";
          case INCR, DECR -> Long.toUnsignedString(result.number());
          default -> "STORED";
        };
    return switch (result.status()) {
      case DONE -> done;
      case NOT_FOUND, EXISTS ->
          done.equals("STORED") && !cas ? "NOT_STORED" : result.status().name();
      default -> Lines.error(result).orElseThrow();
    };
  }

  private Request<?> flush(List<String> words, boolean quiet) {
    if (words.size() > 2) {
      return say(ERROR, false);
    }
    long delay = words.size() > (quiet ? 1 : 0) ? Fields.exptime(words.get(0), BAD_EXPTIME) : 0;
    stats.add(Stats.Count.CMD_FLUSH, 1);
    return Request.flush(
        delay,
        (out, none, failure) -> {
          if (!quiet) {
            line(out, failure == null ? "OK" : serverError(failure));
          }
        });
  }

  private Request<?> stats(String group) {
    return Request.answer(
        out -> {
          Optional<Map<String, Object>> lines = stats.group(group);
          lines.ifPresent(all -> all.forEach((name, is) -> line(out, "STAT " + name + " " + is)));
          line(out, lines.isEmpty() ? ERROR : group.equals("reset") ? "RESET" : "END");
        });
  }
}
