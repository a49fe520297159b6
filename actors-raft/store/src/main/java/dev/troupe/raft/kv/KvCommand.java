package dev.troupe.raft.kv;

import dev.troupe.raft.kv.migration.Revision;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The binary form of a command, as it stands in the log:
 *
 * <pre>
 *   operation  1 byte, {@link KvOp}
 *   flags      1 byte
 *   number     zigzag varint: an increment, a time, an offset, a cursor
 *   second     zigzag varint: an end, a count, a limit
 *   arguments  each: length as varint, bytes; up to the end
 * </pre>
 *
 * <p>Limits that a command must keep when it is applied (the size of a value that grows, the size
 * of a reply) travel inside the command, so that members with different settings agree. The
 * commands of a transaction are its arguments, each in this form: {@link KvOp#EXEC}.
 */
public final class KvCommand {

  /**
   * Counts the changes of what commands do; {@code INFO} shows it as {@code command_revision}. Do
   * not propose a command of a later one before the cluster version says that all members have it.
   */
  public static final int REVISION = 7;

  /** EVAL: the script is named by its SHA-1. */
  @InternalApi public static final int BY_DIGEST = 1;

  /** EVAL: the script must not write. */
  @InternalApi public static final int READ_ONLY = 1 << 1;

  /** EVAL: the proposing node found the store full. */
  public static final int STORE_FULL = 1 << 2;

  /** Of a command on collections: its reply may be large. */
  @InternalApi public static final int BULKY = 1 << 1;

  /** Of EVAL: the argument at which its keys begin, after the limits and the script. */
  @InternalApi public static final int FIRST_SCRIPT_KEY = 2;

  /** RENAME: a missing key is no error, as for MOVE. */
  @InternalApi public static final int MOVE = 1 << 1;

  /** RENAME, COPY: each key has its {@linkplain Databases database} already. */
  @InternalApi public static final int ACROSS = 1 << 2;

  /** RESTORE: the value is a collection, as one fragment. */
  @InternalApi public static final int COLLECTION = 1 << 1;

  /** FLUSH: only the database in the lowest four bits. */
  @InternalApi public static final int ONE_DATABASE = 1 << 4;

  /** SCAN: the three bits from this one on are 0, or one more than the code of the wanted type. */
  @InternalApi public static final int TYPE_SHIFT = 4;

  /** SETBIT: the new bit. */
  @InternalApi public static final int ONE = 1;

  /** SET, MSETNX: only if the key is not there. */
  public static final int NX = 1;

  /** SET: only if the key is there. */
  public static final int XX = 1 << 1;

  /** SET: the reply is the value that was there. */
  public static final int GET = 1 << 2;

  /** SET: the deadline stays as it is. */
  public static final int KEEP_TTL = 1 << 3;

  /** SET, GETEX, EXPIRE: the number is milliseconds from log time on. */
  public static final int RELATIVE = 1 << 4;

  /** SET, GETEX, EXPIRE: the number is a log time in milliseconds. */
  public static final int ABSOLUTE = 1 << 5;

  /** SET: the reply is 1 or 0. GETEX: the key expires no more. */
  public static final int AS_INTEGER = 1 << 6;

  /** GETEX: the key expires no more. */
  public static final int PERSIST = 1 << 6;

  /** EXPIRE: only if the new deadline is later than the present one. */
  public static final int GT = 1 << 2;

  /** EXPIRE: only if the new deadline is earlier than the present one. */
  public static final int LT = 1 << 3;

  /** TTL: in whole seconds. */
  public static final int SECONDS = 1;

  /** TTL: the deadline itself instead of the time until then. */
  public static final int DEADLINE = 1 << 1;

  /** Where the bytes of arguments come from. */
  public interface Arguments {
    int length(int argument);

    void copyTo(int argument, byte[] target, int at);
  }

  private KvCommand() {}

  /** What an encoded command does. */
  public static KvOp op(byte[] command) {
    return KvOp.byCode(command[0]);
  }

  /** Sets a flag in a command that is not submitted yet. */
  public static void addFlag(byte[] command, int flag) {
    command[1] |= (byte) flag;
  }

  /** The same command with another first number. */
  public static byte[] withNumber(byte[] command, long number) {
    KvReader old = new KvReader();
    if (!old.read(command)) {
      throw new IllegalArgumentException("these bytes are no command");
    }
    byte[][] arguments = IntStream.range(0, old.count()).mapToObj(old::copy).toArray(byte[][]::new);
    return encode(old.op(), command[1], number, old.second(), arguments);
  }

  /**
   * Marks a script or transaction with {@link Revision#ATTEMPTS}. The upper half of its first
   * number then holds the memory that it may use, in MiB.
   */
  @InternalApi
  public static byte[] asAttempt(byte[] command, long memoryBytes) {
    KvReader old = new KvReader();
    old.read(command);
    long mebibytes = Math.min(memoryBytes >> 20, Integer.MAX_VALUE);
    long number = Varint.zigzag(mebibytes << Integer.SIZE | old.number());
    int rest = command.length - 2 - Varint.size(Varint.zigzag(old.wholeNumber()));
    byte[] marked = new byte[2 + Varint.size(number) + rest];
    marked[0] = command[0];
    marked[1] = command[1];
    System.arraycopy(command, command.length - rest, marked, Varint.write(marked, 2, number), rest);
    return Revision.ATTEMPTS.mark(marked);
  }

  /** Encodes a command whose arguments are byte arrays. */
  public static byte[] encode(KvOp op, int flags, long number, long second, byte[]... arguments) {
    return encode(op, flags, number, second, new Arrays(arguments), 0, arguments.length);
  }

  /** True if the reply may be as large as values are, whether it changes something or not. */
  public static boolean isBulky(KvOp op, byte[] command) {
    return isBulky(op, command[1]);
  }

  static boolean isBulky(KvOp op, int flags) {
    return switch (op) {
      case GETDEL, GETEX, EXEC, EVAL -> true;
      case SET -> (flags & GET) != 0;
      case COLLECTION_QUERY, COLLECTION_WRITE -> (flags & BULKY) != 0;
      default -> op.isBulkyQuery();
    };
  }

  /** Encodes a command without flags and numbers. */
  public static byte[] encode(KvOp op, byte[]... arguments) {
    return encode(op, 0, 0, 0, arguments);
  }

  /** Encodes a command from the arguments {@code from} (inclusive) to {@code to} (exclusive). */
  public static byte[] encode(
      KvOp op, int flags, long number, long second, Arguments arguments, int from, int to) {
    int size = 2 + Varint.size(Varint.zigzag(number)) + Varint.size(Varint.zigzag(second));
    for (int i = from; i < to; i++) {
      size = Math.addExact(size, Varint.size(arguments.length(i)) + arguments.length(i));
    }
    byte[] command = new byte[size];
    command[0] = (byte) op.code();
    command[1] = (byte) flags;
    int at = Varint.write(command, 2, Varint.zigzag(number));
    at = Varint.write(command, at, Varint.zigzag(second));
    for (int i = from; i < to; i++) {
      at = Varint.write(command, at, arguments.length(i));
      arguments.copyTo(i, command, at);
      at += arguments.length(i);
    }
    return command;
  }

  private record Arrays(byte[][] arrays) implements Arguments {
    @Override
    public int length(int argument) {
      return arrays[argument].length;
    }

    @Override
    public void copyTo(int argument, byte[] target, int at) {
      System.arraycopy(arrays[argument], 0, target, at, arrays[argument].length);
    }
  }
}
