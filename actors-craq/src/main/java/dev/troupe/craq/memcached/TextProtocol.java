package dev.troupe.craq.memcached;

import static dev.troupe.craq.memcached.Lines.BAD_FORMAT;
import static dev.troupe.craq.memcached.Lines.ERROR;
import static dev.troupe.craq.memcached.Lines.line;
import static dev.troupe.craq.memcached.Lines.say;
import static dev.troupe.craq.memcached.Lines.sayAndClose;
import static dev.troupe.craq.memcached.Lines.serverError;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.memcached.Request.Access;
import dev.troupe.craq.protocol.Marks;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Splits the text protocol of memcached's {@code doc/protocol.txt} into lines, keys and values. */
final class TextProtocol implements Protocol {
  static final int MAX_LINE = 2048;

  /** A retrieval may name thousands of keys. */
  static final int MAX_RETRIEVAL_LINE = 1 << 20;

  /** A retrieval whose keys are not all asked for; {@code touch} is null for a plain read. */
  private record Retrieval(Words keys, boolean withTokens, Expiry touch) {}

  private final Stats stats;
  private final ClassicCommands classic;
  private final IntPredicate admits;
  private Storage storage;
  private Retrieval retrieval;
  private long toSkip;

  /** How many bytes of the next line are known to have no line feed. */
  private int searched;

  /** Whether the retrieval that is being answered has ended early, with an error for its END. */
  private boolean retrievalFailed;

  TextProtocol(Stats stats, IntPredicate admits) {
    this.classic = new ClassicCommands(stats);
    this.admits = admits;
    this.stats = stats;
  }

  @Override
  public int heldBytes() {
    return retrieval == null ? 0 : retrieval.keys().length();
  }

  @Override
  public Request<?> read(ByteBuf in) {
    if (retrieval != null) {
      return nextKey(Access.FURTHER_KEY);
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
        return sayAndClose("CLIENT_ERROR line too long");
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
    return switch (name) {
      case "get", "gets", "gat", "gats" -> retrieve(name, words);
      case "set", "add", "replace", "append", "prepend", "cas" ->
          expect(classic.storage(name, words.rest()));
      case "ms" -> expect(MetaSet.parse(words.rest(), stats));
      case "mg", "md", "ma", "me" -> MetaCommands.parse(name, words.rest(), stats);
      case "mn" -> say("MN", false);
      default -> classic.parse(name, words.rest());
    };
  }

  private Request<?> expect(Storage command) {
    storage = command;
    toSkip = command.refusal() == null ? 0 : command.bytes();
    return command.refusal();
  }

  private Request<?> value(ByteBuf in) {
    Storage command = storage;
    int bytes = command.refusal() == null ? command.bytes() : 0; // a refused one is skipped by now
    if (!admits.test(bytes) || in.readableBytes() < bytes + 2) {
      return null;
    }
    storage = null;
    byte[] value = new byte[bytes];
    if (in.readBytes(value).readShort() != (('\r' << 8) | '\n')) {
      return sayAndClose("CLIENT_ERROR bad data chunk");
    }
    return command.refusal() == null ? command.withValue().apply(value) : read(in);
  }

  private Request<?> retrieve(String name, Words words) {
    Expiry touch = null;
    if (name.startsWith("gat") && words.hasNext()) {
      try {
        touch = Fields.expiry(words.next(), ClassicCommands.BAD_EXPTIME);
      } catch (Refusal why) {
        return say(why.getMessage(), false);
      }
    }
    if (!words.hasNext()) {
      return say(touch == null ? ERROR : "END", false);
    }
    if (words.longestOfRest() > Key.MAX_BYTES) {
      return say(BAD_FORMAT, false);
    }
    retrieval = new Retrieval(words, name.endsWith("s"), touch);
    return nextKey(Access.KEY);
  }

  private Request<Optional<Item>> nextKey(Access access) {
    Key key = Fields.key(retrieval.keys().next());
    boolean withToken = retrieval.withTokens();
    Expiry touch = retrieval.touch();
    boolean last = !retrieval.keys().hasNext();
    if (last) {
      retrieval = null;
    }
    return new Request<>(
        access,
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
    line(out, withToken ? numbers + " " + Marks.version(item.token()) : numbers);
    line(out.writeBytes(item.value()), "");
  }
}
