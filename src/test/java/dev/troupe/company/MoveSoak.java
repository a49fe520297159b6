package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copied folder is started at other ports, beside its original. */
@Tag("soak")
@Tag("node")
@Tag("processes")
class MoveSoak {
  @TempDir Path folder;

  @Test
  void aCopyHasTheDataAndLeavesTheOriginalAlone() throws IOException {
    try (TestCluster original = new TestCluster(folder.resolve("a"), 3)) {
      original.up().expect(0);
      original.write(1, "SET", "key", "both");
      original
          .run("gfs", "put", Files.writeString(folder.resolve("text"), "words").toString(), "/file")
          .expect(0);
      original.down();
      Cli.start(new ProcessBuilder("cp", "-r", "a", "b").directory(folder.toFile()))
          .await()
          .expect(0);
      original.storeOnly().up().expect(0);
      try (TestCluster copy = new TestCluster(folder.resolve("b"), 3)) {
        assertThat(
                Cli.execute(
                        "up",
                        "--detach",
                        "--data=" + original.data(),
                        "--base-port=" + copy.basePort())
                    .expect(2)
                    .err())
            .contains("`troupe down` first");
        assertThat(copy.up().expect(0).err()).contains("moves from base port");
        copy.write(2, "APPEND", "key", " and more");
        assertThat(copy.get(3, "key")).isEqualTo("both and more");
        assertThat(copy.run("gfs", "cat", "/file").expect(0).out()).isEqualTo("words");
        assertThat(original.get(3, "key")).isEqualTo("both");
        for (int node = 1; node <= 3; node++) {
          String address = "127.0.0.1:" + copy.place(node).cluster();
          assertThat(copy.execute("members").out()).contains(address);
          assertThat(original.place(1).logFile()).content().doesNotContain(address);
        }
      }
      oneNodeThatHasMovedNamesTheCommand(original);
    }
  }

  private static void oneNodeThatHasMovedNamesTheCommand(TestCluster cluster) throws IOException {
    cluster.kill(3);
    int port = Place.of(cluster.data(), Ports.freeBase(1), 1).cluster();
    Files.writeString(
        cluster.place(3).configFile(),
        "troupe.node { ports.cluster = %1$d, members.n3.cluster-port = %1$d }".formatted(port),
        StandardOpenOption.APPEND);
    Cli.Running node = cluster.startNode(3, Map.of());
    String command = "members add n3 127.0.0.1:" + port;
    cluster.await(
        "n3 names it",
        status -> status.toString().contains(command) && node.outSoFar().contains(command));
    cluster.write(1, "SET", "key", "later");
    cluster.execute(command.split(" ")).expect(0);
    cluster.await("n3 is back", TestCluster::isWhole);
    assertThat(cluster.get(3, "key")).isEqualTo("later");
  }
}
