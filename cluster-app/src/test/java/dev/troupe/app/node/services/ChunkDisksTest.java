package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.Unhurried;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real nodes with two folders each, and a file that nobody reads. */
@Tag("slow")
@Tag("gfs")
@Tag("cluster")
class ChunkDisksTest {
  private static final int CHUNK = 2 << 20;
  private static final int CHUNKS = 4;

  @TempDir static Path data;
  @TempDir static Path here;
  private static NodesInThisJvm nodes;

  private record Said(int status, String text) {}

  private static Said run(Object... words) {
    StringWriter text = new StringWriter();
    int status =
        MainInThisJvm.run(
            new PrintWriter(text, true),
            new PrintWriter(text, true),
            Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                .map(Object::toString)
                .toArray(String[]::new));
    return new Said(status, text.toString());
  }

  @BeforeAll
  static void start() throws IOException {
    NodesInThisJvm.configure(
        data,
        """
        troupe.node.roles = [store, gfs]
        troupe.gfs {
          heartbeat = 250ms
          replication = 2
          chunk-size = %d
          master.missing-after = 10s
          chunkserver { folders = [gfs, second], disk-timeout = 2s, scrub.interval = 1s }
        }
        """
            .formatted(CHUNK));
    nodes = new NodesInThisJvm(data, 2, AllServices::start);
    nodes.remember();
    Unhurried.until(() -> run("status").status() == ExitCode.OK);
    byte[] bytes = new byte[CHUNKS * CHUNK];
    new Random(1).nextBytes(bytes);
    Said put = run("gfs", "put", Files.write(here.resolve("file"), bytes), "/file");
    assertThat(put.status()).as(put.text()).isEqualTo(ExitCode.OK);
  }

  @AfterAll
  static void stop() throws Exception {
    if (nodes != null) {
      nodes.stop();
    }
  }

  private static ChunkServerStatus status(int node) {
    return GfsNode.get(nodes.system(node)).chunkServerStatus().orElseThrow();
  }

  private static List<Path> replicas(Path folder) {
    return Stream.of(folder.toFile().list((parent, name) -> name.matches("[0-9a-f]+\\.chunk")))
        .map(folder::resolve)
        .toList();
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.mismatch(one, other) < 0;
    } catch (IOException beingReplaced) {
      return false;
    }
  }

  @Test
  void aFlippedBitThatNobodyReadsIsFoundAndMended_5_2() throws IOException {
    Path replica = replicas(data.resolve("n1/gfs")).get(0);
    Path good = Files.copy(replica, here.resolve("good"));
    try (RandomAccessFile file = new RandomAccessFile(replica.toFile(), "rw")) {
      file.seek(CHUNK - 1);
      int last = file.read();
      file.seek(CHUNK - 1);
      file.write(last ^ 1);
    }

    Await.until(() -> status(0).scrubbing().damaged() == 1);

    Await.until(() -> isSame(replica, good) && status(0).damaged() == 0);
  }

  @Test
  void aNodeGoesOnWithoutOneOfItsDisksAndTakesANewOne() throws IOException {
    Path second = data.resolve("n2/second");
    assertThat(replicas(second)).isNotEmpty();

    Files.move(second, here.resolve("taken out"));
    Files.createFile(second); // so that the chunkserver cannot make the folder anew

    Await.until(
        () -> run("status").text().contains("degraded: the disk " + second + " has failed"));
    assertThat(run("status").status()).isEqualTo(ExitCode.DEGRADED);
    Await.until(() -> replicas(data.resolve("n2/gfs")).size() == CHUNKS);
    assertThat(status(1).state()).isEqualTo("serving");

    Files.delete(second);

    Unhurried.until(() -> run("status").status() == ExitCode.OK);
    assertThat(status(1).disks()).hasSize(2).noneMatch(ChunkServerStatus.Disk::failed);
  }
}
