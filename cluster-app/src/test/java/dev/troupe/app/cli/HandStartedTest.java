package dev.troupe.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.process.PidFile;
import dev.troupe.app.status.ClusterFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A cluster of one node, n1, to which somebody has added n4, started by hand in another folder. */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Tag("slow")
@Tag("processes")
class HandStartedTest {

  @TempDir Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private ClusterFile cluster;
  private FakeNode n1;
  private FakeNode n4;

  @BeforeEach
  void start() throws IOException {
    int base = Ports.freeBase(4);
    cluster = new ClusterFile(folder.resolve("data"), 1, base, Optional.empty());
    cluster.write();
    Place first = cluster.places().get(0);
    Place added = Place.of(folder.resolve("by hand"), base, 4);
    String groups =
        """
        , "groups": [{"group": "kv", "member": "%%s", "role": "follower", "term": 1,
          "voters": {"n1": "pekko://troupe@127.0.0.1:%d", "n4": "pekko://troupe@127.0.0.1:%d"}}]"""
            .formatted(first.cluster(), added.cluster())
            .replace('\n', ' ');
    Path config = Files.writeString(folder.resolve("n4.conf"), "troupe.node.name = n4");
    n4 = FakeNode.start(added, groups.formatted("n4"));
    String told =
        """
        {"name": "n4", "pid": %d, "data": "%s", "config": "%s",
         "ports": {"redis": %d, "http": %d, "cluster": %d, "data": %d}%s}"""
            .formatted(
                n4.pid(),
                added.data(),
                config,
                added.redis(),
                added.http(),
                added.cluster(),
                added.cluster() + 1,
                groups.formatted("n4"))
            .replace('\n', ' ');
    n1 = FakeNode.start(first, groups.formatted("n1"), told);
    for (FakeNode node : List.of(n1, n4)) {
      PidFile.of(ProcessHandle.of(node.pid()).orElseThrow()).write(node.place().pidFile());
    }
  }

  @AfterEach
  void end() {
    n1.close();
    n4.close();
  }

  private int run(String... words) {
    return MainInThisJvm.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
  }

  @Test
  void statusShowsIt() {
    run("status", "--data", cluster.data().toString());
    assertThat(out.toString()).containsPattern("n4 +" + n4.pid());
  }

  @Test
  void downStopsItWithTheOthersAndUpWillStartItAgain() throws Exception {
    assertThat(run("down", "--data", cluster.data().toString())).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).contains("2 of 2 nodes ran; all are stopped");
    assertThat(n4.hasEnded()).isTrue();
    ClusterFile remembered = ClusterFile.read(cluster.data()).orElseThrow();
    assertThat(remembered.places()).extracting(Place::name).containsExactly("n1", "n4");
    Place again = remembered.places().get(1);
    assertThat(again.configFile()).isEqualTo(folder.resolve("n4.conf"));
    assertThat(again.data()).isEqualTo(n4.place().data());
    assertThat(again.allPorts()).isEqualTo(n4.place().allPorts());
  }

  @Test
  void downFailsWhileAMemberThatItCannotFindStillListens() throws Exception {
    Files.delete(n4.place().pidFile());
    try (ServerSocket port =
        new ServerSocket(n4.place().cluster(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(run("down", "--data", cluster.data().toString())).isEqualTo(ExitCode.FAILED);
      assertThat(err.toString()).contains(":" + port.getLocalPort(), "still listens");
    }
    assertThat(n1.hasEnded()).isTrue();
  }
}
