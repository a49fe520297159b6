package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.Invocation;
import java.util.Arrays;
import org.apache.pekko.annotation.InternalApi;

/** Finds the arguments of a single command that are keys. */
@InternalApi
public final class KeyPositions {
  private static final int[] NONE = {};

  private KeyPositions() {}

  static int[] of(KvReader ask) {
    return switch (ask.op()) {
      case TIME, SCRIPT_LOAD, SCRIPT_EXISTS, EXEC, EXEC_QUERIES, FEED, REPLY, KEY_EVENTS -> NONE;
      case SUBSCRIBERS -> NONE;
      case COLLECTION_QUERY, COLLECTION_WRITE -> {
        Invocation command = Invocation.decode(ask);
        yield command == null ? NONE : command.keyPositions();
      }
      case EVAL ->
          range(ask, KvCommand.FIRST_SCRIPT_KEY, KvCommand.FIRST_SCRIPT_KEY + ask.number(), 1);
      case MGET, DEL, EXISTS, WATCH -> range(ask, 0, ask.count(), 1);
      case MSET, MSETNX -> range(ask, 0, ask.count(), 2);
      case LCS, RENAME, COPY -> range(ask, 0, 2, 1);
      default -> isOfWholeStore(ask.op()) ? NONE : range(ask, 0, 1, 1);
    };
  }

  /** Rewrites a command for a client that has selected a database. */
  public static byte[] scope(int database, byte[] command) {
    KvReader ask = database == 0 ? null : new KvReader();
    if (ask == null || !ask.read(command)) {
      return command;
    }
    KvOp op = ask.op();
    if ((op == KvOp.RENAME || op == KvOp.COPY) && ask.has(KvCommand.ACROSS)) {
      return command;
    }
    byte[][] arguments = ask.arguments().toArray(byte[][]::new);
    for (int at : of(ask)) {
      arguments[at] = Databases.qualify(database, arguments[at]);
    }
    int flags =
        command[1]
            | switch (op) {
              case SCAN, KEYS, DBSIZE, RANDOMKEY, FLUSH -> database;
              default -> 0;
            };
    return KvCommand.encode(
        op, flags, ask.wholeNumber(), op == KvOp.EVAL ? database : ask.second(), arguments);
  }

  static boolean isOfWholeStore(KvOp op) {
    return switch (op) {
      case SCAN,
          KEYS,
          DBSIZE,
          RANDOMKEY,
          FLUSH,
          BACKUP,
          SCRIPT_FLUSH,
          COUNT_IN_SLOT,
          KEYS_IN_SLOT,
          DATABASES,
          SET_KEY_EVENTS ->
          true;
      default -> false;
    };
  }

  private static int[] range(KvReader ask, int from, long to, int step) {
    int[] positions =
        new int[(int) Math.max(0, Math.min(to, ask.count()) - from + step - 1) / step];
    Arrays.setAll(positions, i -> from + i * step);
    return positions;
  }
}
