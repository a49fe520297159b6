package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.Invocation;
import java.util.Arrays;

/** Finds the arguments of a single command that are keys. */
final class KeyPositions {
  private static final int[] NONE = {};

  private KeyPositions() {}

  static int[] of(KvReader ask) {
    return switch (ask.op()) {
      case TIME, SCRIPT_LOAD, SCRIPT_EXISTS, EXEC, EXEC_QUERIES, FEED, REPLY, KEY_EVENTS -> NONE;
      case SUBSCRIBERS -> NONE;
      case COLLECTION_QUERY, COLLECTION_WRITE -> {
        Invocation command = ask.invocation();
        yield command == null ? NONE : command.keyPositions();
      }
      case EVAL -> range(ask, Scripts.FIRST_KEY, Scripts.FIRST_KEY + ask.number(), 1);
      case MGET, DEL, EXISTS, WATCH -> range(ask, 0, ask.count(), 1);
      case MSET, MSETNX -> range(ask, 0, ask.count(), 2);
      case LCS, RENAME, COPY -> range(ask, 0, 2, 1);
      default -> isOfWholeStore(ask.op()) ? NONE : range(ask, 0, 1, 1);
    };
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
