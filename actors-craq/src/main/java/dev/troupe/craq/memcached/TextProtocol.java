package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.craq.Craq;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The text protocol of memcached's {@code doc/protocol.txt}, without the meta commands. */
final class TextProtocol implements Protocol {
  static final int MAX_LINE = 2048;

  /** A retrieval may name thousands of keys. */
  static final int MAX_RETRIEVAL_LINE = 1 << 20;

  private static final String ERROR = "ERROR";
  private static final String BAD_FORMAT = "CLIENT_ERROR bad command line format";
  private static final String BAD_EXPTIME = "CLIENT_ERROR invalid exptime argument";
  private static final String TOO_LARGE = "SERVER_ERROR object too large for cache";
  private static final long MAX_UINT = 0xFFFFFFFFL;

  /** A storage command whose value is yet to come. */
  private record Storage(
      Change change,
      Key key,
      int flags,
      Expiry expiry,
      int bytes,
      OptionalLong token,
      boolean quiet) {}

  /** A retrieval whose keys are not all asked for; {@code touch} is null for a plain read. */
  private record Retrieval(Words keys, boolean withTokens, Expiry touch) {}

  private final Stats stats;
  private Storage storage;
  private Retrieval retrieval;
  private long toSkip;

  /** How many bytes of the next line are known to have no line feed. */
  private int searched;

  /** Whether the retrieval that is being answered has ended early, with an error for its END. */
  private boolean retrievalFailed;

  TextProtocol(Stats stats) {
    this.stats = stats;
  }

  @Override
  public int heldBytes() {
    return retrieval == null ? 0 : retrieval.keys().length();
  }

  @Override
  public Request<?> read(ByteBuf in) {
    if (retrieval != null) {
      return nextKey();
    }
    int skipped = (int) Math.min(toSkip, in.readableBytes());
    in.skipBytes(skipped);
    toSkip -= skipped;
    if (toSkip > 0) {
      return null;
    }
    if (storage == null) {
      int start = in.readerIndex();
      int feed = in.indexOf(start + searched, in.writerIndex(), (byte) '\n');
      int length = feed < 0 ? in.readableBytes() : feed - start;
      if (length > MAX_LINE && (length > MAX_RETRIEVAL_LINE || !beginsRetrieval(in))) {
        return Request.close(out -> line(out, "CLIENT_ERROR line too long"));
      }
      searched = feed < 0 ? length : 0;
      if (feed < 0) {
        return null;
      }
      int end = length > 0 && in.getByte(feed - 1) == '\r' ? length - 1 : length;
      Words words = new Words(in.toString(start, end, ISO_8859_1));
      in.skipBytes(length + 1);
      Request<?> request = command(words);
      if (request != null) {
        return request;
      }
    }
    return value(in);
  }

  private static boolean beginsRetrieval(ByteBuf in) {
    return in.toString(in.readerIndex(), 5, ISO_8859_1).matches("(?s)g[ea]ts? .?");
  }

  /** Null for a storage command, which goes on with its value. */
  private Request<?> command(Words words) {
    String name = words.next();
    if (name.equals("get") || name.equals("gets") || name.equals("gat") || name.equals("gats")) {
      return retrieve(name, words);
    }
    List<String> all = words.rest();
    boolean quiet = !all.isEmpty() && all.get(all.size() - 1).equals("noreply");
    return switch (name) {
      case "set", "add", "replace", "append", "prepend", "cas" -> store(name, all, quiet);
      case "delete" -> delete(all, quiet && all.size() > 1);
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

  /** Any web page can post to a loopback port, and the lines of its body would be commands. */
  private static Request<?> unknown(List<String> arguments) {
    return arguments.stream().anyMatch(word -> word.startsWith("HTTP/"))
        ? Request.close(out -> {})
        : say(ERROR, false);
  }

  private Request<?> retrieve(String name, Words words) {
    Expiry touch = null;
    if (name.startsWith("gat") && words.hasNext()) {
      touch = expiry(words.next());
      if (touch == null) {
        return say(BAD_EXPTIME, false);
      }
    }
    if (!words.hasNext()) {
      return say(ERROR, false);
    }
    if (words.longestOfRest() > Key.MAX_BYTES) {
      return say(BAD_FORMAT, false);
    }
    retrieval = new Retrieval(words, name.endsWith("s"), touch);
    return nextKey();
  }

  private Request<Optional<Item>> nextKey() {
    Key key = key(retrieval.keys().next());
    boolean withToken = retrieval.withTokens();
    Expiry touch = retrieval.touch();
    boolean last = !retrieval.keys().hasNext();
    if (last) {
      retrieval = null;
    }
    return new Request<>(
        Access.KEY,
        key,
        0,
        craq -> touch == null ? craq.get(key) : craq.getAndTouch(key, touch),
        (out, item, failure) -> {
          if (!retrievalFailed && failure != null) {
            retrievalFailed = true;
            line(out, serverError(failure));
          } else if (!retrievalFailed) {
            stats.read(touch != null, item.isPresent());
            item.ifPresent(found -> item(out, key, found, withToken));
            if (last) {
              line(out, "END");
            }
          }
          retrievalFailed = retrievalFailed && !last;
        });
  }

  private static void item(ByteBuf out, Key key, Item item, boolean withToken) {
    out.ensureWritable(key.bytes().length + item.value().length + 64);
    out.writeCharSequence("VALUE ", ISO_8859_1);
    out.writeBytes(key.bytes());
    String numbers = " " + Integer.toUnsignedLong(item.flags()) + " " + item.value().length;
    line(out, withToken ? numbers + " " + item.token() : numbers);
    line(out.writeBytes(item.value()), "");
  }

  private Request<?> store(String name, List<String> words, boolean quiet) {
    boolean cas = name.equals("cas");
    int needed = cas ? 5 : 4;
    if (words.size() < needed || words.size() > needed + 1) {
      return say(ERROR, false);
    }
    long bytes = number(words.get(3), Integer.MAX_VALUE - 2);
    if (bytes < 0) {
      return say(BAD_FORMAT, quiet);
    }
    Key key = key(words.get(0));
    long flags = number(words.get(1), MAX_UINT);
    Expiry expiry = expiry(words.get(2));
    OptionalLong token = cas ? unsigned(words.get(4)) : OptionalLong.empty();
    boolean bad = key == null || flags < 0 || expiry == null || (cas && token.isEmpty());
    if (bad || bytes > Item.MAX_BYTES) {
      toSkip = bytes + 2; // or the value would run as commands
      return say(bad ? BAD_FORMAT : TOO_LARGE, quiet);
    }
    Change change = cas ? Change.SET : Change.valueOf(name.toUpperCase(Locale.ROOT));
    storage = new Storage(change, key, (int) flags, expiry, (int) bytes, token, quiet);
    return null;
  }

  private Request<?> value(ByteBuf in) {
    Storage it = storage;
    if (in.readableBytes() < it.bytes() + 2) {
      return null;
    }
    storage = null;
    byte[] value = new byte[it.bytes()];
    if (in.readBytes(value).readShort() != (('\r' << 8) | '\n')) {
      return say("CLIENT_ERROR bad data chunk", it.quiet());
    }
    boolean cas = it.token().isPresent();
    return new Request<Result>(
        Access.KEY,
        it.key(),
        value.length,
        craq -> {
          Craq client = cas ? craq.ifToken(it.token().getAsLong()) : craq;
          return it.change().store(client, it.key(), value, it.flags(), it.expiry());
        },
        reply(it.change(), cas, it.quiet()));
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
    Key key = key(words.get(0));
    return change(Change.DELETE, key, craq -> craq.delete(key), quiet);
  }

  private Request<?> count(Change change, List<String> words, boolean quiet) {
    if (words.size() < 2 || words.size() > 3) {
      return say(ERROR, false);
    }
    OptionalLong parsed = unsigned(words.get(1));
    if (parsed.isEmpty()) {
      return say("CLIENT_ERROR invalid numeric delta argument", quiet);
    }
    Key key = key(words.get(0));
    long delta = parsed.getAsLong();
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
    Key key = key(words.get(0));
    Expiry expiry = expiry(words.get(1));
    return expiry == null
        ? say(BAD_EXPTIME, quiet)
        : change(Change.TOUCH, key, craq -> craq.touch(key, expiry), quiet);
  }

  private Request<?> change(
      Change change, Key key, Function<Craq, CompletionStage<Result>> call, boolean quiet) {
    return key == null
        ? say(BAD_FORMAT, quiet)
        : new Request<>(Access.KEY, key, 0, call, reply(change, false, quiet));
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
      case NOT_A_NUMBER -> "CLIENT_ERROR cannot increment or decrement non-numeric value";
      case TOO_LARGE -> TOO_LARGE;
      case NO_ROOM -> "SERVER_ERROR out of memory storing object";
    };
  }

  private Request<?> flush(List<String> words, boolean quiet) {
    if (words.size() > 2) {
      return say(ERROR, false);
    }
    OptionalLong delay =
        words.size() > (quiet ? 1 : 0) ? exptime(words.get(0)) : OptionalLong.of(0);
    if (delay.isEmpty()) {
      return say(BAD_EXPTIME, quiet);
    }
    stats.add(Stats.Count.CMD_FLUSH, 1);
    return Request.flush(
        delay.getAsLong(),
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
          line(out, lines.isPresent() ? "END" : ERROR);
        });
  }

  private static Request<?> say(String text, boolean quiet) {
    return Request.answer(quiet ? out -> {} : out -> line(out, text));
  }

  private static String serverError(Throwable failure) {
    return "SERVER_ERROR " + String.valueOf(failure.getMessage()).replaceAll("[^ -~]", "?");
  }

  private static void line(ByteBuf out, String text) {
    out.writeCharSequence(text, ISO_8859_1);
    out.writeByte('\r').writeByte('\n');
  }

  /** Null if it is too long. */
  private static Key key(String word) {
    return word.length() > Key.MAX_BYTES ? null : new Key(word.getBytes(ISO_8859_1));
  }

  /** Null if it is no time. */
  private static Expiry expiry(String word) {
    OptionalLong exptime = exptime(word);
    return exptime.isPresent() ? Request.expiry(exptime.getAsLong()) : null;
  }

  private static OptionalLong exptime(String word) {
    boolean negative = word.startsWith("-");
    long seconds = number(negative ? word.substring(1) : word, MAX_UINT);
    return seconds < 0 ? OptionalLong.empty() : OptionalLong.of(negative ? -seconds : seconds);
  }

  /** Negative unless it is a number from 0 to {@code most}. */
  private static long number(String word, long most) {
    long number = unsigned(word).orElse(-1);
    return number > most ? -1 : number;
  }

  private static OptionalLong unsigned(String word) {
    try {
      return OptionalLong.of(Long.parseUnsignedLong(word));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /** The words of a line, one at a time, so that a long retrieval takes no more than its line. */
  private static final class Words {
    private final String line;
    private int at;

    Words(String line) {
      this.line = line;
    }

    int length() {
      return line.length();
    }

    boolean hasNext() {
      while (at < line.length() && line.charAt(at) == ' ') {
        at++;
      }
      return at < line.length();
    }

    /** Empty at the end. */
    String next() {
      if (!hasNext()) {
        return "";
      }
      int start = at;
      int blank = line.indexOf(' ', start);
      at = blank < 0 ? line.length() : blank;
      return line.substring(start, at);
    }

    List<String> rest() {
      List<String> words = new ArrayList<>();
      while (hasNext()) {
        words.add(next());
      }
      return words;
    }

    int longestOfRest() {
      int longest = 0;
      int length = 0;
      for (int i = at; i < line.length(); i++) {
        length = line.charAt(i) == ' ' ? 0 : length + 1;
        longest = Math.max(longest, length);
      }
      return longest;
    }
  }
}
