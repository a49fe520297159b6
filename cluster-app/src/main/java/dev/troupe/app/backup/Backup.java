package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.disk.Disk;
import dev.troupe.raft.kv.BackupFile;
import dev.troupe.raft.kv.BackupFile.Header;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Copies one state of the store into a file, page by page, while clients go on writing. */
public final class Backup {

  private static final int ATTEMPTS = 5;

  private record Page(Header of, long next, long keys, byte[] records) {}

  private final Function<String[], Object> store;
  private final Screen screen;

  /**
   * @param store answers a command that changes nothing
   */
  public Backup(Function<String[], Object> store, Screen screen) {
    this.store = store;
    this.screen = screen;
  }

  /** Replaces the file once the whole backup is on disk; only its owner may read it. */
  public Header to(Path file) throws IOException {
    return to(file, header -> {});
  }

  /** Sees the new backup before it replaces the file, and throws to keep the former one. */
  public interface Approval {
    void check(Header header) throws IOException;
  }

  public Header to(Path file, Approval approval) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    Path draft = Files.createTempFile(folder, ".troupe-backup-", ".part");
    draft.toFile().deleteOnExit(); // Ctrl-C
    try {
      Header header = write(draft);
      approval.check(header);
      Disk.rename(draft, file);
      return header;
    } finally {
      screen.clear();
      Files.deleteIfExists(draft);
    }
  }

  private Header write(Path draft) throws IOException {
    try (FileChannel out = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        String id = Long.toString(new SecureRandom().nextLong(Long.MAX_VALUE));
        Optional<Header> whole = copy(id, Channels.newOutputStream(out.truncate(0)));
        release(id);
        if (whole.isPresent()) {
          out.force(true);
          return whole.get();
        }
        screen.line("the store has lost the backup's state, as at a change of leader");
      }
    }
    throw new CommandFailure(
        ExitCode.DEGRADED,
        "the backup was interrupted "
            + ATTEMPTS
            + " times, as by changes of leader; run it again when `troupe status` exits with 0");
  }

  /** Empty if the member that answers does not have the state of the first page. */
  private Optional<Header> copy(String id, OutputStream out) throws IOException {
    Optional<Page> page = page(id, 0);
    Header header = page.orElseThrow().of();
    warnOfSkew(header);
    BackupFile.Writer writer = new BackupFile.Writer(out, header);
    long keys = 0;
    while (page.isPresent() && page.get().of().equals(header)) {
      writer.append(page.get().records());
      keys += page.get().keys();
      show(screen, keys, header);
      if (page.get().next() == 0) {
        writer.finish();
        return keys == header.keys() ? Optional.of(header) : Optional.empty();
      }
      page = page(id, page.get().next());
    }
    return Optional.empty();
  }

  private void warnOfSkew(Header header) {
    Duration skew = Duration.ofMillis(System.currentTimeMillis() - header.timeMillis());
    if (skew.abs().toMinutes() > 0) {
      screen.line(
          "the store's time is off this machine's clock: restored keys will expire %s s %s"
              .formatted(skew.abs().toSeconds(), skew.isNegative() ? "late" : "early"));
    }
  }

  static void show(Screen screen, long keys, Header of) {
    screen.progress(
        keys, of.keys(), String.format(Locale.ROOT, "%,d of %,d keys", keys, of.keys()));
  }

  private Optional<Page> page(String id, long cursor) {
    try {
      List<?> reply = (List<?>) ask(id, cursor);
      Header header = new Header((Long) reply.get(0), (Long) reply.get(1));
      return Optional.of(
          new Page(header, (Long) reply.get(2), (Long) reply.get(3), (byte[]) reply.get(4)));
    } catch (CommandFailure e) {
      if (e.getMessage().startsWith("NOBACKUP")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private void release(String id) {
    try {
      ask(id, -1);
    } catch (CommandFailure e) { // no reason to throw a whole backup away
      screen.line("the store will end the backup by itself: " + e.getMessage());
    }
  }

  private Object ask(String id, long cursor) {
    return store.apply(new String[] {"TROUPE.BACKUP", id, Long.toString(cursor)});
  }
}
