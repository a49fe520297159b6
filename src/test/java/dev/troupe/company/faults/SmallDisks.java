package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A real small disk for each of three nodes, to be filled by somebody else. */
public final class SmallDisks implements AutoCloseable {

  private final Path folder;
  private final List<Path> mounted = new ArrayList<>();

  /** Why these are plain folders; empty if they are mounted. */
  private String whyNot = "";

  private SmallDisks(Path folder) {
    this.folder = folder;
  }

  /** Skips the test where none can be had. */
  public static SmallDisks mount(Path folder, int mebibytes) throws Exception {
    SmallDisks disks = mountIfPossible(folder, mebibytes);
    disks.assumeMounted();
    return disks;
  }

  /** Plain folders where none can be had; a test that fills one is skipped then. */
  static SmallDisks mountIfPossible(Path folder, int mebibytes) throws Exception {
    SmallDisks disks = new SmallDisks(folder);
    for (int node : Trio.ALL) {
      Path disk = Files.createDirectories(disks.of(node));
      if (disks.whyNot.isEmpty()) {
        disks.whyNot =
            run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "tmpfs", disk.toString());
        if (disks.whyNot.isEmpty()) {
          disks.mounted.add(disk);
        } else {
          disks.close();
        }
      }
    }
    return disks;
  }

  private void assumeMounted() {
    if (!whyNot.isEmpty()) {
      OpenFiles.skip("no tmpfs can be mounted here, which takes root on Linux: " + whyNot);
    }
  }

  /** Where a node's disk is. */
  public Path of(int node) {
    return folder.resolve("disk" + node);
  }

  /** Writes a file until only so many bytes are left. */
  public void fill(int node, String file, long left) throws IOException {
    assumeMounted();
    byte[] chunk = new byte[left == 0 ? 1024 : 1 << 20];
    try (OutputStream out = Files.newOutputStream(of(node).resolve(file))) {
      while (left == 0 || Files.getFileStore(of(node)).getUsableSpace() > left) {
        out.write(chunk);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("No space left");
    }
  }

  /** Makes room again. */
  public void delete(int node, String file) throws IOException {
    Files.delete(of(node).resolve(file));
  }

  @Override
  public void close() {
    for (Path disk : mounted) {
      assertThat(run("umount", disk.toString())).isEmpty();
    }
    mounted.clear();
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
      throw Await.interrupted(e);
    }
  }
}
