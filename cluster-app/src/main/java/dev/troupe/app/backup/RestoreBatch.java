package dev.troupe.app.backup;

import static dev.troupe.app.kv.StoreConnection.bytes;

import dev.troupe.app.kv.StoreClient;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.command.Rebuild;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Gathers the commands of a restore into transactions, each of which is executed once. */
final class RestoreBatch {
  // Of one log entry; well within the limits of a transaction as delivered.
  private static final int MAX_COMMANDS = 1_000;
  private static final int MAX_BYTES = 256 << 10;
  private static final int WORD_OVERHEAD = 8;

  private final StoreClient store;
  private final LongConsumer progress;
  private final List<byte[][]> commands = new ArrayList<>();

  /** The keys and values of strings without a deadline. */
  private final List<byte[]> pairs = new ArrayList<>();

  private int database;
  private long bytes;
  private long added;
  private long written;

  /** {@code progress} is told how many keys are written. */
  RestoreBatch(StoreClient store, LongConsumer progress) {
    this.store = store;
    this.progress = progress;
  }

  long written() {
    return written;
  }

  void add(BackupFile.Part part) {
    if (part.database() != database) {
      flush();
      database = part.database();
    }
    BackupFile.Item item = part.item();
    byte[] deadline = bytes(Long.toString(item.deadline()));
    if (part.fragment() != null) {
      Rebuild.commands(item.key(), part.fragment()).forEach(this::add);
      // Only now: a key that expired half-way would come back without its first elements.
      if (part.isLast() && item.expires()) {
        add(bytes("PEXPIREAT"), item.key(), deadline);
      }
    } else if (item.expires()) {
      add(bytes("SET"), item.key(), item.value(), bytes("PXAT"), deadline);
    } else {
      makeSpace(item.key(), item.value());
      Collections.addAll(pairs, item.key(), item.value());
    }
    added += part.isLast() ? 1 : 0;
  }

  private void add(byte[]... command) {
    makeSpace(command);
    commands.add(command);
  }

  private void makeSpace(byte[]... words) {
    long more = Stream.of(words).mapToLong(word -> WORD_OVERHEAD + word.length).sum();
    if (commands.size() + pairs.size() / 2 >= MAX_COMMANDS || bytes + more > MAX_BYTES) {
      flush();
    }
    bytes += more;
  }

  void flush() {
    if (!pairs.isEmpty()) {
      pairs.add(0, bytes("MSET"));
      commands.add(pairs.toArray(byte[][]::new));
    }
    if (commands.isEmpty()) {
      return;
    }
    if (database != 0) {
      // Inside the transaction, because it may be repeated over a new connection.
      commands.add(0, new byte[][] {bytes("SELECT"), bytes(Integer.toString(database))});
      commands.add(new byte[][] {bytes("SELECT"), bytes("0")});
    }
    store.writeAll(commands);
    commands.clear();
    pairs.clear();
    bytes = 0;
    written = added;
    progress.accept(written);
  }
}
