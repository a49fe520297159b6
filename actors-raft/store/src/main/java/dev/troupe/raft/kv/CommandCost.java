package dev.troupe.raft.kv;

import dev.troupe.raft.kv.command.Command;
import dev.troupe.raft.kv.command.Invocation;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import java.util.stream.IntStream;
import org.apache.pekko.annotation.InternalApi;

/** Estimates the work of one command before it runs, in bytes copied or what takes as long. */
@InternalApi
public record CommandCost(Store store, KvReader one) {
  private static final int WORK_PER_KEY = 256;
  private static final int WORK_PER_SLOT = 8;
  private static final int WORK_PER_DIGIT = 256;

  /** Any command gets through collections of this size within some milliseconds. */
  private static final int SMALL_BYTES = 1 << 20;

  /** Leaves out the work that a {@link Scan} or a command on collections counts as it goes. */
  static long inAdvance(Store store, KvReader one) {
    return switch (one.op()) {
      case KEYS, SCAN, RANDOMKEY -> 0;
      default -> new CommandCost(store, one).expectedWork();
    };
  }

  /** See {@link dev.troupe.raft.StateMachine#mayTakeLong}. */
  boolean mayTakeLong() {
    Invocation command = Invocation.decode(one);
    if (command == null) {
      return false;
    }
    long bytes = 0;
    for (int at : command.keyPositions()) {
      Entry entry = store.stored(one.key(new Key(), at));
      bytes += entry == null ? 0 : entry.bytes();
    }
    return bytes > SMALL_BYTES || command.command().has(Command.Trait.RANDOM);
  }

  public long expectedWork() {
    long slots = (long) WORK_PER_SLOT * Slots.COUNT;
    return (long) WORK_PER_KEY * one.count()
        + switch (one.op()) {
          case KEYS -> slots + walk(store.size());
          case SCAN -> slots + walk(Math.min(store.size(), one.second()));
          case FLUSH ->
              slots
                  + (one.has(KvCommand.ONE_DATABASE) && store.size(one.database()) < store.size()
                      ? WORK_PER_KEY * store.size(one.database())
                      : 0);
          case RANDOMKEY -> slots + WORK_PER_KEY * store.hidden();
          case DBSIZE -> WORK_PER_KEY * store.hidden();
          case APPEND, SETRANGE, SETBIT, DUMP -> valueBytes(0);
          case MGET -> IntStream.range(0, one.count()).mapToLong(this::valueBytes).sum();
          case INCRBYFLOAT -> WORK_PER_DIGIT * (valueBytes(0) + one.length(1));
          case LCS ->
              Long.BYTES * Math.min(Lcs.MOST_CELLS, (valueBytes(0) + 1) * (valueBytes(1) + 1));
          default -> 0;
        };
  }

  /** A match takes up to the product of the lengths of pattern and key. */
  private long walk(long keys) {
    long pattern = one.count() == 0 ? 0 : one.length(0);
    return keys * (WORK_PER_KEY + pattern * store.meanKeyBytes());
  }

  private long valueBytes(int argument) {
    Entry entry = store.find(one.key(new Key(), argument));
    return entry != null && entry.content instanceof byte[] value ? value.length : 0;
  }
}
