package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes and syncs one file after the other, until it is closed or a write fails. */
final class SyncedFiles implements AutoCloseable {
  private final Path folder;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final CompletableFuture<Void> writing;
  private volatile boolean closed;

  SyncedFiles(Path folder) throws IOException {
    this.folder = Files.createDirectory(folder);
    writing =
        CompletableFuture.runAsync(this::write, task -> new Thread(task, "synced-files").start());
  }

  private static byte[] content(int number) {
    Random random = new Random(number);
    byte[] bytes = new byte[random.nextInt(100_000)];
    random.nextBytes(bytes);
    return bytes;
  }

  private void write() {
    for (int number = 0; !closed; number = acknowledged.incrementAndGet()) {
      try (FileChannel out =
          FileChannel.open(
              folder.resolve("f" + number),
              StandardOpenOption.CREATE_NEW,
              StandardOpenOption.WRITE)) {
        out.write(ByteBuffer.wrap(content(number)));
        out.force(true);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      Await.pause(Duration.ofMillis(100));
    }
  }

  void awaitMore() {
    int wanted = acknowledged.get() + 20;
    Await.eventually(
        "more files", Trio.LIMIT, () -> writing.isDone() || acknowledged.get() >= wanted);
    writing.getNow(null);
  }

  /** As another workstation sees them. */
  void assertNothingLost(FileSystem other) throws IOException {
    close();
    for (int number = 0; number < acknowledged.get(); number++) {
      assertThat(Files.readAllBytes(other.getPath(folder.toString(), "f" + number)))
          .as("file %s", number)
          .isEqualTo(content(number));
    }
  }

  @Override
  public void close() {
    closed = true;
    writing.join();
  }
}
