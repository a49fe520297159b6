package dev.troupe.app.zk;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import dev.troupe.zookeeper.backup.Backup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A backup under a temporary name, which only its owner may read. It goes unless it is kept. */
public final class Draft implements AutoCloseable {
  private final Path file;

  public Draft(Path folder) throws IOException {
    file = Files.createTempFile(folder, ".troupe-zk-", ".part");
    file.toFile().deleteOnExit(); // Ctrl-C
  }

  public static Draft temporary() throws IOException {
    return new Draft(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /**
   * The number of znodes in a backup. Ends the command if the file is damaged.
   *
   * @param name what the user knows it as
   */
  public static long check(Path backup, String name) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(backup))) {
      try {
        return Backup.check(in);
      } catch (IOException e) {
        throw CommandFailure.failed(name + ": " + e.getMessage(), e);
      }
    }
  }

  public Path file() {
    return file;
  }

  public OutputStream write() throws IOException {
    return Files.newOutputStream(file);
  }

  /** Syncs the file, and then puts it in the place of another one of its folder. */
  public void keepAs(Path target) throws IOException {
    try (FileChannel bytes = FileChannel.open(file, StandardOpenOption.WRITE)) {
      bytes.force(true);
    }
    Disk.rename(file, target);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }
}
