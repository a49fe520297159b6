package dev.troupe.craq.memcached;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.craq.Craq;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.memcached.Request.Access;
import dev.troupe.craq.protocol.Marks;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * memcached's binary protocol. Netty's codec decodes all that has arrived, whereas a connection
 * must leave requests unread while its client takes no answers.
 */
final class BinaryProtocol implements Protocol {
  /** The first byte of each request. */
  static final byte MAGIC = (byte) 0x80;

  static final int HEADER = 24;
  private static final byte[] NONE = {};

  /** As the expiry of a counter: do not create it. */
  private static final int NO_INITIAL = -1;

  enum Status {
    OK(0, ""),
    NOT_FOUND(1, "Not found"),
    EXISTS(2, "Data exists for key."),
    TOO_LARGE(3, "Too large."),
    INVALID(4, "Invalid arguments"),
    NOT_STORED(5, "Not stored."),
    NOT_A_NUMBER(6, "Non-numeric server-side value for incr or decr"),
    AUTH_ERROR(0x20, "Auth failure."),
    UNKNOWN_COMMAND(0x81, "Unknown command"),
    NO_ROOM(0x82, "Out of memory"),
    INTERNAL_ERROR(0x84, "Internal error");

    final int code;
    final String text;

    Status(int code, String text) {
      this.code = code;
      this.text = text;
    }
  }

  /** With the opcodes of its usual and its quiet form, and the length of its extras. */
  private enum Command {
    GET(0x00, 0x09, 0),
    SET(0x01, 0x11, 8),
    ADD(0x02, 0x12, 8),
    REPLACE(0x03, 0x13, 8),
    DELETE(0x04, 0x14, 0),
    INCR(0x05, 0x15, 20),
    DECR(0x06, 0x16, 20),
    QUIT(0x07, 0x17, 0),
    FLUSH(0x08, 0x18, 4),
    NOOP(0x0a, 0x0a, 0),
    VERSION(0x0b, 0x0b, 0),
    GETK(0x0c, 0x0d, 0),
    APPEND(0x0e, 0x19, 0),
    PREPEND(0x0f, 0x1a, 0),
    STAT(0x10, 0x10, 0),
    TOUCH(0x1c, 0x1c, 4),
    GAT(0x1d, 0x1e, 4),
    GATK(0x23, 0x24, 4);

    private static final Command[] BY_OPCODE = new Command[256];

    static {
      for (Command command : values()) {
        BY_OPCODE[command.usual] = command;
        BY_OPCODE[command.quiet] = command;
      }
    }

    final int usual;
    final int quiet;
    final int extras;

    Command(int usual, int quiet, int extras) {
      this.usual = usual;
      this.quiet = quiet;
      this.extras = extras;
    }

    boolean takes(int extrasBytes, int keyBytes, long valueBytes) {
      boolean named = extrasBytes == extras && keyBytes > 0;
      return switch (this) {
        case SET, ADD, REPLACE, APPEND, PREPEND -> named;
        case QUIT, NOOP, VERSION -> extrasBytes + keyBytes + valueBytes == 0;
        case FLUSH -> (extrasBytes == 0 || extrasBytes == extras) && keyBytes + valueBytes == 0;
        case STAT -> extrasBytes + valueBytes == 0;
        default -> named && valueBytes == 0;
      };
    }
  }

  /** What the answer needs of a request's header. */
  record Header(int opcode, int opaque, long token, boolean quiet) {
    void answer(ByteBuf out, Status status, long cas, byte[] extras, byte[] key, byte[] value) {
      int body = extras.length + key.length + value.length;
      out.ensureWritable(HEADER + body);
      out.writeByte(0x81).writeByte(opcode).writeShort(key.length);
      out.writeByte(extras.length).writeByte(0).writeShort(status.code);
      out.writeInt(body).writeInt(opaque).writeLong(Marks.version(cas));
      out.writeBytes(extras).writeBytes(key).writeBytes(value);
    }

    void succeed(ByteBuf out, long cas, byte[] value) {
      if (!quiet) {
        answer(out, Status.OK, cas, NONE, NONE, value);
      }
    }

    void refuse(ByteBuf out, Status status) {
      answer(out, status, 0, NONE, NONE, bytes(status.text));
    }

    void fail(ByteBuf out, Throwable failure) {
      fail(out, failure.getMessage());
    }

    void fail(ByteBuf out, String why) {
      answer(out, Status.INTERNAL_ERROR, 0, NONE, NONE, bytes(why));
    }
  }

  private final Stats stats;
  private final IntPredicate admits;
  private long toSkip;

  BinaryProtocol(Stats stats, IntPredicate admits) {
    this.admits = admits;
    this.stats = stats;
  }

  @Override
  public Request<?> read(ByteBuf in) {
    int skipped = (int) Math.min(toSkip, in.readableBytes());
    in.skipBytes(skipped);
    toSkip -= skipped;
    if (toSkip > 0 || in.readableBytes() < HEADER) {
      return null;
    }
    int at = in.readerIndex();
    if (in.getByte(at) != MAGIC) {
      return Request.close(out -> {});
    }
    int opcode = in.getUnsignedByte(at + 1);
    int keyBytes = in.getUnsignedShort(at + 2);
    int extrasBytes = in.getUnsignedByte(at + 4);
    long body = in.getUnsignedInt(at + 8);
    long valueBytes = body - keyBytes - extrasBytes;
    Command command = Command.BY_OPCODE[opcode];
    boolean quiet = command != null && opcode != command.usual;
    Header header = new Header(opcode, in.getInt(at + 12), in.getLong(at + 16), quiet);
    if (valueBytes < 0
        || keyBytes > Key.MAX_BYTES
        || (command != null && !command.takes(extrasBytes, keyBytes, valueBytes))) {
      return Request.close(out -> header.refuse(out, Status.INVALID));
    }
    if (command == Command.SET && header.token() == 0 && valueBytes > Item.MAX_BYTES) {
      return refuseSet(in, header, keyBytes, valueBytes);
    }
    if (command == null || valueBytes > Item.MAX_BYTES) {
      toSkip = HEADER + body;
      Status why = command == null ? Status.UNKNOWN_COMMAND : Status.TOO_LARGE;
      return Request.answer(out -> header.refuse(out, why));
    }
    if (!admits.test((int) valueBytes) || in.readableBytes() < HEADER + body) {
      return null;
    }
    in.skipBytes(HEADER);
    ByteBuffer extras = ByteBuffer.wrap(take(in, extrasBytes));
    byte[] key = take(in, keyBytes);
    return request(command, header, extras, key, take(in, (int) valueBytes));
  }

  /** Deletes the old value, as {@link Change#store} does. */
  private Request<?> refuseSet(ByteBuf in, Header header, int keyBytes, long valueBytes) {
    int beforeKey = HEADER + Command.SET.extras;
    if (in.readableBytes() < beforeKey + keyBytes) {
      return null;
    }
    toSkip = valueBytes;
    return Request.delete(
        new Key(take(in.skipBytes(beforeKey), keyBytes)),
        (out, result, failure) -> {
          if (failure == null) {
            header.refuse(out, Status.TOO_LARGE);
          } else {
            header.fail(out, failure);
          }
        });
  }

  private Request<?> request(
      Command command, Header header, ByteBuffer extras, byte[] key, byte[] value) {
    return switch (command) {
      case GET, GETK -> get(header, new Key(key), command == Command.GETK, null);
      case GAT, GATK -> get(header, new Key(key), command == Command.GATK, expiry(extras, 0));
      case SET, ADD, REPLACE, APPEND, PREPEND ->
          store(Change.valueOf(command.name()), header, extras, new Key(key), value);
      case INCR, DECR -> count(Change.valueOf(command.name()), header, extras, new Key(key));
      case DELETE ->
          change(Change.DELETE, header, new Key(key), 0, craq -> craq.delete(new Key(key)));
      case TOUCH ->
          change(
              Change.TOUCH,
              header,
              new Key(key),
              0,
              craq -> craq.touch(new Key(key), expiry(extras, 0)));
      case FLUSH -> flush(header, extras.hasRemaining() ? extras.getInt(0) : 0);
      case STAT -> Request.answer(out -> stats(out, header, new String(key, ISO_8859_1)));
      case VERSION -> Request.answer(out -> header.succeed(out, 0, bytes(Stats.VERSION)));
      case NOOP -> Request.answer(out -> header.succeed(out, 0, NONE));
      case QUIT -> Request.close(out -> header.succeed(out, 0, NONE));
    };
  }

  /** A quiet read keeps only a miss to itself. */
  private Request<Optional<Item>> get(Header header, Key key, boolean withKey, Expiry touch) {
    byte[] shown = withKey ? key.bytes() : NONE;
    return new Request<>(
        Access.KEY,
        key,
        0,
        craq -> touch == null ? craq.get(key) : craq.getAndTouch(key, touch),
        (out, found, failure) -> {
          if (failure != null) {
            header.fail(out, failure);
            return;
          }
          stats.read(touch != null, found.isPresent());
          if (found.isPresent()) {
            Item item = found.get();
            byte[] flags = ByteBuffer.allocate(Integer.BYTES).putInt(item.flags()).array();
            header.answer(out, Status.OK, item.token(), flags, shown, item.value());
          } else if (!header.quiet()) {
            byte[] text = withKey ? NONE : bytes(Status.NOT_FOUND.text);
            header.answer(out, Status.NOT_FOUND, 0, NONE, shown, text);
          }
        });
  }

  /** With a token, memcached takes set, add and replace alike for cas. */
  private Request<?> store(Change asked, Header header, ByteBuffer extras, Key key, byte[] value) {
    boolean whole = extras.hasRemaining();
    Change change = whole && header.token() != 0 ? Change.SET : asked;
    int flags = whole ? extras.getInt(0) : 0;
    Expiry expiry = whole ? expiry(extras, 4) : Expiry.NEVER;
    OptionalLong token =
        header.token() == 0 ? OptionalLong.empty() : OptionalLong.of(header.token());
    return change(
        change,
        header,
        key,
        value.length,
        craq -> change.store(craq, token, key, value, flags, expiry));
  }

  private Request<?> count(Change change, Header header, ByteBuffer extras, Key key) {
    long delta = extras.getLong(0);
    long initial = extras.getLong(8);
    boolean up = change == Change.INCR;
    return change(
        change,
        header,
        key,
        0,
        craq -> {
          if (extras.getInt(16) == NO_INITIAL) {
            return up ? craq.increment(key, delta) : craq.decrement(key, delta);
          }
          return up
              ? craq.increment(key, delta, initial, expiry(extras, 16))
              : craq.decrement(key, delta, initial, expiry(extras, 16));
        });
  }

  private Request<Result> change(
      Change change,
      Header header,
      Key key,
      int bytes,
      Function<Craq, CompletionStage<Result>> call) {
    return new Request<>(
        Access.KEY,
        key,
        bytes,
        craq -> call.apply(header.token() == 0 ? craq : craq.ifToken(header.token())),
        (out, result, failure) -> {
          if (failure != null) {
            header.fail(out, failure);
            return;
          }
          stats.wrote(change, header.token() != 0, result);
          if (!result.isDone()) {
            header.refuse(out, refusal(change, result));
          } else if (change == Change.INCR || change == Change.DECR) {
            byte[] number = ByteBuffer.allocate(Long.BYTES).putLong(result.number()).array();
            header.succeed(out, result.token(), number);
          } else {
            header.succeed(out, change == Change.DELETE ? 0 : result.token(), NONE);
          }
        });
  }

  private static Status refusal(Change change, Result result) {
    return switch (result.status()) {
      case DONE -> Status.OK;
      case NOT_FOUND ->
          change == Change.APPEND || change == Change.PREPEND
              ? Status.NOT_STORED
              : Status.NOT_FOUND;
      case EXISTS -> Status.EXISTS;
      case NOT_A_NUMBER -> Status.NOT_A_NUMBER;
      case TOO_LARGE -> Status.TOO_LARGE;
      case NO_ROOM -> Status.NO_ROOM;
    };
  }

  private Request<?> flush(Header header, int delay) {
    stats.add(Stats.Count.CMD_FLUSH, 1);
    return Request.flush(
        Integer.toUnsignedLong(delay),
        (out, none, failure) -> {
          if (failure == null) {
            header.succeed(out, 0, NONE);
          } else {
            header.fail(out, failure);
          }
        });
  }

  private void stats(ByteBuf out, Header header, String group) {
    Optional<Map<String, Object>> lines = stats.group(group);
    if (lines.isEmpty()) {
      header.refuse(out, Status.NOT_FOUND);
      return;
    }
    lines
        .get()
        .forEach((name, is) -> header.answer(out, Status.OK, 0, NONE, bytes(name), bytes(is)));
    header.succeed(out, 0, NONE);
  }

  private static Expiry expiry(ByteBuffer extras, int at) {
    return Request.expiry(Integer.toUnsignedLong(extras.getInt(at)));
  }

  private static byte[] take(ByteBuf in, int length) {
    byte[] bytes = new byte[length];
    in.readBytes(bytes);
    return bytes;
  }

  private static byte[] bytes(Object text) {
    return String.valueOf(text).getBytes(ISO_8859_1);
  }
}
