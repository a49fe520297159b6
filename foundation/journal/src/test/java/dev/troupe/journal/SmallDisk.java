package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.journal.rocks.NativeLibrary;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Assumptions;

/**
 * A real small disk: a tmpfs, which takes root on Linux. Elsewhere the test that asks for one is
 * skipped, but for CI, where it fails.
 */
public final class SmallDisk implements AutoCloseable {
  private final Path path;

  private SmallDisk(Path path) {
    this.path = path;
  }

  /** Mounts one of some MiB in a folder of a test's own. */
  public static SmallDisk mount(Path dir, int mebibytes) throws Exception {
    return mount(dir, "size=" + mebibytes + "m");
  }

  static SmallDisk mount(Path dir, String options) throws Exception {
    NativeLibrary.load(dir); // not from the small disk, which could not be unmounted then
    Path path = Files.createDirectories(dir.resolve("disk"));
    String why = run("mount", "-t", "tmpfs", "-o", options, "tmpfs", path.toString());
    if (!why.isEmpty()) {
      String reason = "no tmpfs can be mounted here, which takes root on Linux: " + why;
      assertThat(System.getenv("CI"))
          .as("on CI nothing is skipped: " + reason)
          .isNotEqualTo("true");
      Assumptions.abort(reason);
    }
    return new SmallDisk(path);
  }

  public Path path() {
    return path;
  }

  long usableBytes() throws IOException {
    return Files.getFileStore(path).getUsableSpace();
  }

  /** Another program takes all that is free. */
  public void occupyTheRest() {
    occupyAllBut(0);
  }

  /** Another program takes what is free, but for some bytes. */
  public void occupyAllBut(long left) {
    byte[] chunk = new byte[4096];
    try (OutputStream out =
        Files.newOutputStream(filler(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (left == 0 || usableBytes() > left) {
        out.write(chunk);
      }
    } catch (IOException e) {
      // The free bytes tell nothing now: a store gives up its reserve at just this moment.
      assertThat(e).hasMessageContaining("No space left");
    }
  }

  /** The other program gives it back. */
  public void free() throws IOException {
    Files.delete(filler());
  }

  private Path filler() {
    return path.resolve("filler");
  }

  /** Returns what went wrong, or nothing. */
  private static String run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes());
      return process.waitFor() == 0 ? "" : said.isEmpty() ? "exit code not 0" : said;
    } catch (IOException e) {
      return e.getMessage();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  @Override
  public void close() {
    run("umount", path.toString());
  }
}
