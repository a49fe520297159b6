package dev.troupe.company.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.testing.Await;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A guest that counts its requests, in a checkpoint. The late one runs when the node is killed. */
final class Guests implements Subject {
  private static final int WRITTEN = 3;

  /** A check is a request too. */
  private final Map<String, Integer> checks = new HashMap<>();

  @Override
  public int firstFormat() {
    return 3;
  }

  @Override
  public boolean isInBackups(int format) {
    return false;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    Path program = Files.write(node.scratch(round + ".wasm"), WasmLoader.counter());
    node.troupe("vm", "run", program, "--port=0", "--no-backup");
    for (int count = 1; count <= WRITTEN; count++) {
      assertThat(ask(node, round)).startsWith("count=" + count + " ");
    }
    node.troupe("vm", "stop", round);
  }

  @Override
  public void leaveUnfinished(Node node) {
    node.troupe("vm", "start", LATE);
  }

  @Override
  public void check(Node node, String round) throws IOException {
    Await.eventually(
        "the guest " + round + " is stopped or has failed",
        Cli.LIMIT,
        () -> List.of("stopped", "failed").contains(guest(node, round).path("state").asText()));
    node.troupe("vm", "start", round);
    int count = WRITTEN + checks.merge(round, 1, Integer::sum);
    assertThat(ask(node, round)).startsWith("count=" + count + " ");
    node.troupe("vm", "stop", round);
  }

  private static JsonNode guest(Node node, String name) {
    for (JsonNode guest : node.json("vm", "list").path("guests")) {
      if (guest.path("name").asText().equals(name)) {
        return guest;
      }
    }
    throw new AssertionError("no guest " + name);
  }

  private static String ask(Node node, String name) throws IOException {
    int port = guest(node, name).at("/gateways/0/port").asInt();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Cli.LIMIT.toMillis());
      socket.getOutputStream().write('\n');
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
    }
  }
}
