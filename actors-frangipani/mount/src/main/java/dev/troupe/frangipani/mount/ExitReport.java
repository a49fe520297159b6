package dev.troupe.frangipani.mount;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Tells {@code fs unmount}, which is not its parent, that a mount's process has written everything.
 * It is an unnamed file, which the command opens through {@code /proc}.
 */
record ExitReport(long process, FileChannel file) implements AutoCloseable {
  private static final String PREFIX = "troupe-exit-";

  static ExitReport create() throws IOException {
    return new ExitReport(ProcessHandle.current().pid(), WriteBuffers.unnamedFile(PREFIX));
  }

  static ExitReport of(long process) throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process + "/fd"))) {
      Path found =
          descriptors
              .filter(ExitReport::isReport)
              .findFirst()
              .orElseThrow(
                  () ->
                      new IOException(
                          "process "
                              + process
                              + " is not the mount's; unmount where it was started"));
      return new ExitReport(process, FileChannel.open(found));
    }
  }

  private static boolean isReport(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString().contains("/" + PREFIX);
    } catch (IOException closed) {
      return false;
    }
  }

  void confirm() throws IOException {
    file.write(ByteBuffer.allocate(1));
  }

  void await(Duration limit) throws IOException {
    long end = System.nanoTime() + limit.toNanos();
    while (file.size() == 0 && isRunning() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    if (file.size() == 0) {
      throw new IOException(
          "the folder is unmounted, but process "
              + process
              + (isRunning()
                  ? " still writes, or serves another namespace"
                  : " has failed, so its last changes may be lost"));
    }
  }

  /** A zombie has no command. */
  private boolean isRunning() {
    return ProcessHandle.of(process).flatMap(found -> found.info().command()).isPresent();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
