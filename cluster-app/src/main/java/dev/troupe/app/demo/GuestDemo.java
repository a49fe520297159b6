package dev.troupe.app.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Waits;
import dev.troupe.app.vm.GuestClient;
import dev.troupe.app.vm.GuestText;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A guest counts on one connection, while its primary's node is killed twice.
 *
 * @param cluster of three nodes with the role {@code vm}, which are not up yet; the caller stops
 *     them
 */
public record GuestDemo(LocalCluster cluster, Screen screen) {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final int KILLS = 2;
  private static final int ANSWERS_BETWEEN = 200;

  /** Throws a {@link CommandFailure} if an answer is wrong or missing. */
  public void run() throws IOException {
    screen.line("Starting 3 nodes in " + cluster.file().data() + " ...");
    cluster.awaitReady(cluster.startMissing(), LIMIT);
    byte[] program = WasmLoader.counter();
    JsonNode guest =
        GuestClient.of(cluster.file().places(), screen, LIMIT)
            .run(GuestSpec.of("counter", 0), new ByteArrayInputStream(program), program.length);
    screen.line("The guest is a counter in WebAssembly. It has no code for replication.");
    screen.line(GuestText.describe(guest).stripTrailing());
    JsonNode gateway = third(guest);
    Place through = place(gateway.path("node").asText());
    GuestClient guests = GuestClient.of(List.of(through), screen, LIMIT);
    screen.line("Watch it at " + through.page() + "#guests");
    screen.line("A client counts on one connection, through " + through.name() + ".");
    try (CounterClient client = new CounterClient(gateway.path("port").asInt())) {
      for (int kill = 0; kill < KILLS; kill++) {
        guest = takeOver(guest, guests, client);
      }
      screen.line(
          String.format(
              Locale.ROOT,
              "EXACT: the answers 1 to %,d, each once, on a connection that never broke.",
              client.finish()));
    }
  }

  /** A connection through a killed node's own gateway would break. */
  private static JsonNode third(JsonNode guest) {
    for (JsonNode gateway : guest.path("gateways")) {
      JsonNode node = gateway.path("node");
      if (!node.equals(guest.path("primary")) && !node.equals(guest.path("backup"))) {
        return gateway;
      }
    }
    throw CommandFailure.failed("the third node has no gateway");
  }

  private JsonNode takeOver(JsonNode before, GuestClient guests, CounterClient client) {
    Place victim = place(before.path("primary").asText());
    ProcessHandle process = NodeKill.process(victim);
    long count = client.awaitMore(ANSWERS_BETWEEN);
    client.takeLongestWait();
    process.destroyForcibly();
    screen.line("  SIGKILL to the primary's node, %s, at %s".formatted(victim.name(), count));
    count = client.awaitMore(ANSWERS_BETWEEN);
    screen.line(
        String.format(
            Locale.ROOT,
            "  %s has taken over after %.1f s, and is at %s",
            before.path("backup").asText(),
            client.takeLongestWait().toMillis() / 1e3,
            count));
    // The arbiter needs two of the three nodes at the next kill.
    cluster.awaitReady(cluster.startMissing(), LIMIT);
    if (!Waits.until(LIMIT, POLL, () -> guest(guests).path("state").asText().equals("protected"))) {
      throw CommandFailure.failed("no new backup: " + GuestText.describe(guest(guests)));
    }
    JsonNode after = guest(guests);
    screen.line(
        "  %s is started again, and the guest has a new backup on %s"
            .formatted(victim.name(), after.path("backup").asText()));
    return after;
  }

  private static JsonNode guest(GuestClient guests) {
    try {
      return guests.list().at("/guests/0");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Place place(String name) {
    return cluster.file().places().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
