package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.task.child.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.annotation.InternalApi;

/** A local folder that is deleted when it is closed, or when Ctrl-C ends the JVM before that. */
@InternalApi
public final class TemporaryFolder implements AutoCloseable {

  private final Path path;
  private final Thread atExit = new Thread(this::deleteAtExit, "troupe-temporary-folder");
  private boolean deleted;

  private TemporaryFolder(Path path) {
    this.path = path;
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  /** Among the system's temporary files. */
  public static TemporaryFolder named(String prefix) throws IOException {
    return new TemporaryFolder(Files.createTempDirectory(prefix));
  }

  /** On the file system of an output, so that a rename reaches that; jobs skip its name. */
  static TemporaryFolder beside(Path output) throws IOException {
    Path parent = Files.createDirectories(output.toAbsolutePath().getParent());
    return new TemporaryFolder(Files.createTempDirectory(parent, "_temporary-"));
  }

  public Path path() {
    return path;
  }

  /** Renames something in it, unless its deletion has begun: half of it may be gone. */
  synchronized void moveOut(Path inside, Path to) throws IOException {
    if (deleted) {
      throw new IOException("the JVM ends, and has deleted " + inside);
    }
    Files.move(inside, to);
  }

  private synchronized void delete() throws IOException {
    if (!deleted) {
      deleted = true;
      Folders.delete(path);
    }
  }

  private void deleteAtExit() {
    try {
      delete();
    } catch (IOException e) {
      System.err.println("the temporary folder " + path + " is left: " + e);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException ending) {
      return; // the hook deletes it
    }
    delete();
  }
}
