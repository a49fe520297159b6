package dev.troupe.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.BackupFile.Header;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Writes the keys of a backup into an empty store, by ordinary commands: so any cluster takes them.
 */
public final class Restore {

  private static final Pattern MAX_BYTES = Pattern.compile("(?m)^maxmemory:([1-9][0-9]*)");
  private static final Pattern CAPACITY = Pattern.compile("(?m)^troupe_capacity:([1-9][0-9]*)");

  private static final Pattern KEYS = Pattern.compile("(?m)^db[1-9][0-9]*:keys=([0-9]+)");

  private final FileChannel file;
  private final Screen screen;
  private final Header header;

  private long neededBytes;

  /**
   * Reads the whole backup once.
   *
   * @throws IOException if it is damaged
   */
  public Restore(FileChannel file, Screen screen) throws IOException {
    this.file = file;
    this.screen = screen;
    long now = System.currentTimeMillis();
    this.header =
        read(part -> neededBytes += part.item().deadline() > now ? part.storedBytes() : 0);
  }

  /** Tells this backup from others. */
  public String id() throws IOException {
    return header.timeMillis() + " " + header.keys() + " " + file.size();
  }

  /** What the backup holds. */
  public Header header() {
    return header;
  }

  /** Begins anew after an earlier run, which may have left half of a collection. */
  public void into(Supplier<StoreClient> clients, RestoreRun run) throws IOException {
    try (StoreClient store = clients.get().named(run.pass())) {
      if (run.ownsKeys()) {
        store.write("FLUSHALL");
      }
      requireFit(store);
      run.takeKeys();
      write(store);
    }
  }

  /** Writes all keys; the store itself drops those whose deadline has passed. */
  private void write(StoreClient store) {
    RestoreBatch batch = new RestoreBatch(store, keys -> Backup.show(screen, keys, header));
    try {
      read(batch::add);
      batch.flush();
    } catch (CommandFailure | IOException e) {
      throw new CommandFailure(
          e instanceof CommandFailure failure ? failure.exitCode() : ExitCode.FAILED,
          "%s%nThe restore ended after %s of %s keys."
              .formatted(e.getMessage(), batch.written(), header.keys()),
          e);
    } finally {
      screen.clear();
    }
  }

  /**
   * @throws CommandFailure if the store has a key, or too little room
   */
  public void requireFit(StoreClient store) {
    requireEmpty(store);
    requireRoom(store);
  }

  private Header read(Consumer<BackupFile.Part> consumer) throws IOException {
    return BackupFile.readParts(Channels.newInputStream(file.position(0)), consumer);
  }

  /**
   * The keys of all databases. DBSIZE goes first, because it waits for a leader and INFO does not.
   */
  public static long keysIn(StoreClient store) {
    long keys = (Long) store.read("DBSIZE");
    String databases = new String((byte[]) store.read("INFO", "keyspace"), UTF_8);
    if (!databases.contains("# Keyspace")) {
      throw new CommandFailure(
          ExitCode.DEGRADED, "the store could not count its keys; see `troupe status`");
    }
    return keys
        + KEYS.matcher(databases)
            .results()
            .mapToLong(found -> Long.parseLong(found.group(1)))
            .sum();
  }

  private static void requireEmpty(StoreClient store) {
    long keys = keysIn(store);
    if (keys > 0) {
      throw CommandFailure.failed(
          "the store is not empty (keys: "
              + keys
              + "); nothing was written. Restore into a new cluster, or empty this one (FLUSHALL)");
    }
  }

  private void requireRoom(StoreClient store) {
    String info = new String((byte[]) store.read("INFO", "memory"), UTF_8);
    long ofNode = figure(MAX_BYTES, info).orElse(Long.MAX_VALUE);
    long ofAll = figure(CAPACITY, info).orElse(ofNode);
    if (ofAll < neededBytes) {
      throw CommandFailure.failed(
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
}
