package dev.troupe.app.node.services;

import static dev.troupe.app.ExitCode.FAILED;
import static dev.troupe.app.ExitCode.OK;
import static dev.troupe.app.ExitCode.USAGE;
import static dev.troupe.app.node.Commands.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.local.AddedRoles;
import dev.troupe.app.local.NodeConfigWriter;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodeConfig;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The role {@code vm} on nodes, and {@code troupe vm}. */
@Timeout(300)
@Tag("vm")
@Tag("cluster")
class VmServiceTest {
  private static final String PATIENT = "troupe.vm { failure-timeout = 5s, call-timeout = 60s }\n";

  @TempDir Path folder;
  private Commands troupe;
  private NodesInThisJvm nodes;
  private String program;

  private void start(int workers, String settings) throws IOException {
    NodesInThisJvm.configure(folder, PATIENT + settings);
    troupe = new Commands(folder);
    program = Files.write(folder.resolve("counter.wasm"), WasmLoader.counter()).toString();
    nodes = NodesInThisJvm.prepare(folder, 1, workers);
    nodes.remember();
    nodes.up();
  }

  @AfterEach
  void stop() throws Exception {
    if (nodes != null) {
      nodes.stop();
    }
  }

  @Test
  void theNodesOfOneMachineOpenAGuestsPortAHundredApart() throws IOException {
    ClusterFile cluster = new ClusterFile(folder, 3, 9000, Optional.empty());
    AddedRoles.add(folder, List.of("vm"));
    cluster.places().forEach(place -> NodeConfigWriter.write(cluster, place));
    assertThat(cluster.places())
        .map(place -> NodeConfig.load(place.configFile()).getInt("troupe.vm.gateway.port-offset"))
        .containsExactly(0, 100, 200);
  }

  @Test
  @Tag("slow")
  void oneNodeWithTlsRunsAGuestForItsOwnUserAlone() throws Exception {
    Path pem = Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toRealPath();
    start(
        0,
        """
        troupe.node { roles = [store, gfs], with = [vm] }
        troupe.node.tls { certificate = "PEM/ec.pem", key = "PEM/ec.key", ca = "PEM/ca.pem" }
        troupe.vm.max-program-bytes = 1 MiB
        """
            .replace("PEM", pem.toString()));
    badInput();
    JsonNode guest =
        troupe.json("vm", "run", program, "--port", "0", "--env", "KEY=hush", "--", "-hush");
    assertThat(guest.path("state").asText()).isEqualTo("alone");
    assertThat(ask(guest, "n1")).isEqualTo(1);
    assertThat(troupe.run(FAILED, "vm", "run", program, "--port", "0")).contains("counter");
    assertThat(troupe.run(OK, "vm", "logs", "counter")).isEqualTo("counting\n");
    assertThat(troupe.run(OK, "vm", "stop", "counter")).startsWith("counter: stopped");
    assertThat(ask(troupe.json("vm", "start", "counter"), "n1")).isEqualTo(2);
    assertThat(troupe.json("vm", "list").toString()).contains("counter").doesNotContain("hush");

    assertThat(troupe.run(OK, "vm")).containsPattern("\\d (s|min) old");
    troupe.run(USAGE, "vm", "start", "counter", "--empty", "--from-checkpoint");
    troupe.run(OK, "vm", "stop", "counter");
    assertThat(ask(troupe.json("vm", "start", "counter", "--empty"), "n1")).isEqualTo(1);

    Place node = nodes.places().get(0);
    assertThat(send(node, "POST", "/vm/rm?name=counter").statusCode()).isEqualTo(403);
    assertThat(troupe.run(OK, "vm")).containsPattern("counter +n1 +- ");
    troupe.run(OK, "vm", "rm", "counter");
    assertThat(troupe.json("vm", "list").path("guests")).isEmpty();
  }

  private void badInput() throws IOException {
    Path other = Files.writeString(folder.resolve("other.wasm"), "#!/bin/sh");
    assertThat(troupe.run(FAILED, "vm", "run", "" + other, "--port", "0")).contains("WebAssembly");
    Files.write(other, new byte[4 << 20]);
    assertThat(troupe.run(FAILED, "vm", "run", "" + other, "--port", "0"))
        .contains("troupe.vm.max-program-bytes");
    assertThat(troupe.run(USAGE, "vm", "run", program, "--port", "0", "--env", "KEY"))
        .contains("NAME=VALUE");
    assertThat(troupe.run(FAILED, "vm", "stop", "nobody")).contains("nobody");
  }

  @Test
  @Tag("slow")
  void aGuestMovesByCommandAndAwayFromANodeThatIsRemoved() throws Exception {
    start(2, "troupe.node { roles = [store, gfs], with = [vm], members.n1.roles = [store, gfs] }");
    JsonNode first = troupe.json("vm", "run", program, "--port", "0");
    String stays = first.path("primary").asText();
    String leaves = first.path("backup").asText();
    assertThat(List.of(stays, leaves)).containsExactlyInAnyOrder("w1", "w2");
    assertThat(ask(first, stays)).isEqualTo(1);
    assertThat(troupe.run(OK, "vm", "move", "counter"))
        .contains("counter: protected, primary on " + leaves + ", backup on " + stays);
    troupe.run(OK, "vm", "stop", "counter");
    assertThat(troupe.run(FAILED, "members", "remove", leaves)).contains("stopped guest counter");
    troupe.run(OK, "vm", "start", "counter");
    JsonNode moved = troupe.json("vm", "move", "counter", leaves);
    troupe.run(OK, "members", "remove", leaves);
    assertThat(troupe.json("vm", "list").at("/guests/0/primary").asText()).isEqualTo(stays);
    nodes.stop(leaves.equals("w1") ? 1 : 2);
    assertThat(ask(moved, stays)).isEqualTo(2);
  }

  /** The counter's next number, through a node's gateway. */
  private static long ask(JsonNode guest, String node) throws IOException {
    JsonNode gateways = guest.path("gateways");
    int port = gateways.get(gateways.findValuesAsText("node").indexOf(node)).path("port").asInt();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(90_000);
      socket.getOutputStream().write('\n');
      String line =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
      return Long.parseLong(line.replaceFirst("count=(\\d+) .*", "$1"));
    }
  }
}
