package dev.troupe.app.backup;

import static dev.troupe.app.kv.StoreConnection.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.BackupFile.Header;
import dev.troupe.raft.kv.BackupFile.Item;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/**
 * Writes the keys of a backup into an empty store, by ordinary commands: so any cluster takes them.
 */
public final class Restore {

  // Of one log entry; well within the limits of a transaction as delivered.
  private static final int BATCH_KEYS = 1_000;
  private static final int BATCH_BYTES = 256 << 10;

  private static final Pattern MAX_BYTES = Pattern.compile("(?m)^maxmemory:([1-9][0-9]*)");
  private static final Pattern CAPACITY = Pattern.compile("(?m)^troupe_capacity:([1-9][0-9]*)");

  private final FileChannel file;
  private final Screen screen;
  private final Header header;
  private final List<Item> batch = new ArrayList<>();
  private long neededBytes;
  private long batchBytes;
  private long written;

  /**
   * Reads the whole backup once.
   *
   * @throws IOException if it is damaged
   */
  public Restore(FileChannel file, Screen screen) throws IOException {
    this.file = file;
    this.screen = screen;
    long now = System.currentTimeMillis();
    this.header = read(item -> neededBytes += item.deadline() > now ? item.storedBytes() : 0);
  }

  /** What the backup holds. */
  public Header header() {
    return header;
  }

  /** Writes all keys; the store itself drops those whose deadline has passed. */
  public void into(StoreClient store) {
    requireFit(store);
    try {
      read(item -> add(item, store));
      flush(store);
    } catch (CommandFailure | IOException e) {
      throw new CommandFailure(
          e instanceof CommandFailure failure ? failure.exitCode() : ExitCode.FAILED,
          "%s%nThe restore ended after %s of %s keys. Empty the store (FLUSHALL) before the next one."
              .formatted(e.getMessage(), written, header.keys()),
          e);
    } finally {
      screen.clear();
    }
  }

  /**
   * @throws CommandFailure if the store has a key, or too little room
   */
  @InternalApi
  public void requireFit(StoreClient store) {
    requireEmpty(store);
    requireRoom(store);
  }

  private Header read(Consumer<Item> consumer) throws IOException {
    return BackupFile.read(Channels.newInputStream(file.position(0)), consumer);
  }

  private static void requireEmpty(StoreClient store) {
    long keys = (Long) store.read("DBSIZE");
    if (keys > 0) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the store is not empty (keys: "
              + keys
              + "); nothing was written. Restore into a new cluster, or empty this one (FLUSHALL)");
    }
  }

  private void requireRoom(StoreClient store) {
    String info = new String((byte[]) store.read("INFO", "memory"), UTF_8);
    long ofNode = figure(MAX_BYTES, info).orElse(Long.MAX_VALUE);
    long ofAll = figure(CAPACITY, info).orElse(ofNode); // earlier releases do not tell it
    if (ofAll < neededBytes) {
      throw new CommandFailure(
          ExitCode.FAILED,
          "the keys need %s bytes, and troupe.kv.max-bytes is %s (by default a quarter of the heap)%s; nothing was written"
              .formatted(
                  neededBytes,
                  ofNode,
                  ofAll > ofNode ? ", so all nodes together hold " + ofAll : ""));
    }
  }

  private static Optional<Long> figure(Pattern line, String info) {
    return line.matcher(info).results().findFirst().map(found -> Long.valueOf(found.group(1)));
  }

  private void add(Item item, StoreClient store) {
    if (batch.size() == BATCH_KEYS || batchBytes + item.storedBytes() > BATCH_BYTES) {
      flush(store);
    }
    batch.add(item);
    batchBytes += item.storedBytes();
  }

  private void flush(StoreClient store) {
    if (!batch.isEmpty()) {
      store.writeAll(commands());
      written += batch.size();
      batch.clear();
      batchBytes = 0;
      Backup.show(screen, written, header);
    }
  }

  private List<byte[][]> commands() {
    List<byte[][]> commands = new ArrayList<>();
    List<byte[]> mset = new ArrayList<>(List.of(bytes("MSET")));
    for (Item item : batch) {
      if (item.expires()) {
        byte[] deadline = bytes(Long.toString(item.deadline()));
        commands.add(
            new byte[][] {bytes("SET"), item.key(), item.value(), bytes("PXAT"), deadline});
      } else {
        mset.add(item.key());
        mset.add(item.value());
      }
    }
    if (mset.size() > 1) {
      commands.add(mset.toArray(byte[][]::new));
    }
    return commands;
  }
}
