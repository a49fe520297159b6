package dev.troupe.company;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.local.LocalCluster;
import dev.troupe.company.faults.SmallDisks;
import dev.troupe.testing.Await;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A guest's only copy is stopped on a real disk that another program has filled. */
@Tag("slow")
@Tag("vm")
@Tag("processes")
@Tag("root")
class FullDiskStopTest {
  private static final String SETTINGS =
      """
      troupe.node { roles = [store, gfs], with = [vm], stop-limit = 1 s }
      troupe.vm { call-timeout = 60s, checkpoint-every = off }
      """;

  @Test
  void aStopKeepsTheGuestsMemoryOrFails(@TempDir Path folder) throws Exception {
    Path program = Files.write(folder.resolve("counter.wasm"), WasmLoader.counter());
    try (SmallDisks disks = SmallDisks.mount(folder, 800);
        TestCluster cluster = new TestCluster(disks.of(1), 1)) {
      Files.writeString(cluster.data().resolve("troupe.conf"), SETTINGS);
      Path space = cluster.place(1).data().resolve("vm/stop-room");
      cluster.executeUp().ok();
      cluster.execute("vm", "run", "" + program, "--port", "0").ok();
      assertThat(ask(cluster)).startsWith("count=1 ");
      Await.until("room is kept", () -> space.toFile().length() > 2 << 20);
      disks.fill(1, "filler", 0);
      cluster.down();
      disks.delete(1, "filler");
      cluster.executeUp().ok();
      assertThat(ask(cluster)).startsWith("count=2 ");

      // No kept room helps against a folder that is gone.
      Path vm = space.getParent();
      Path away = Files.move(vm, vm.resolveSibling("away"));
      cluster.await("no room is kept", status -> status.toString().contains("no room is kept"));
      ProcessHandle node = LocalCluster.process(cluster.place(1)).orElseThrow();
      cluster
          .execute("down", "--timeout=5")
          .refused("on n1, guest counter cannot write", "No such file");
      assertThat(cluster.execute("status").expect(3).out()).contains("the node's stop waits");
      Files.move(away, vm);
      node.onExit().join();
      cluster.executeUp().ok();
      assertThat(ask(cluster)).startsWith("count=3 ");
      cluster.down();
    }
  }

  private static String ask(TestCluster cluster) throws IOException {
    int port =
        cluster
            .await(
                "the guest serves",
                now ->
                    now.findValuesAsText("state").contains("alone")
                        && now.findValue("gateways").has(0))
            .findValue("gateways")
            .at("/0/port")
            .asInt();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Cli.LIMIT.toMillis());
      socket.getOutputStream().write('\n');
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }
  }
}
