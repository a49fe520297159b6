package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code up --with} on a cluster that runs. */
@Tag("slow")
@Tag("craq")
@Tag("node")
@Tag("processes")
class UpWithTest {
  @Test
  void theRoleIsAddedAndRemembered(@TempDir Path data) throws IOException {
    Files.writeString(
        data.resolve("troupe.conf"),
        "troupe.node.roles = [store, gfs]\ntroupe.craq { call-timeout = 60s, kept-free = 16 MiB }");
    try (TestCluster cluster = new TestCluster(data, 1)) {
      cluster.executeUp().expect(0);
      assertThat(cluster.node(1).path("services").has("craq")).isFalse();

      String said = cluster.up("--with", "craq").expect(0).out();
      assertThat(said.lines().filter(line -> line.contains(" at port ")))
          .containsExactly("n1 memcached at port " + cluster.node(1).at("/ports/memcached"));
      try (MemcachedClient client = new MemcachedClient(cluster, 1)) {
        assertThat(client.set("session", "kept")).isEqualTo("STORED");
      }
      assertThat(cluster.place(1).logFile()).content().contains("n1 serves");
      assertThat(cluster.processes()).noneMatch(node -> TestCluster.names(node, "HugeMethods"));
      long pid = cluster.pid(1);
      cluster.executeUp("--with", "craq").expect(0);
      assertThat(cluster.pid(1)).as("no second restart").isEqualTo(pid);

      ProcessHandle.of(pid).orElseThrow().destroyForcibly(); // `up` comes while the process lingers
      cluster.executeUp().expect(0);
      try (MemcachedClient client = new MemcachedClient(cluster, 1)) {
        assertThat(client.get("session")).isEqualTo("kept");
      }
    }
  }
}
