package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Counts at a guest, whose answers must never go back. */
final class GuestWorkload implements Filler {
  /** Begins a custom section of 16 MiB, whose name is empty. */
  private static final byte[] PADDING = {0, (byte) 0x80, (byte) 0x80, (byte) 0x80, 8, 0};

  private final Nodes nodes;
  private final List<Integer> gateways = new ArrayList<>();
  private long count;

  GuestWorkload(Nodes nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "vm";
  }

  @Override
  public boolean isInBackups() {
    return false;
  }

  void startGuest() throws IOException {
    nodes.troupe(
        "vm",
        "run",
        Files.write(nodes.folder.resolve("counter.wasm"), WasmLoader.counter()),
        "--port=0",
        "--timeout=120");
  }

  private JsonNode guests() throws IOException {
    return new ObjectMapper().readTree(nodes.troupe("vm", "list", "--json")).path("guests");
  }

  /** A node that starts again opens another port. */
  private synchronized void countOnce() throws IOException {
    if (gateways.isEmpty()) {
      for (JsonNode guest : guests()) {
        if (guest.path("name").asText().equals("counter")) {
          guest.path("gateways").forEach(gateway -> gateways.add(gateway.path("port").asInt()));
        }
      }
    }
    int port = gateways.remove(0);
    String answer = Lines.ask(port, "\n", line -> line.startsWith("count="));
    gateways.add(0, port);
    long next = Long.parseLong(answer.substring("count=".length(), answer.indexOf(' ')));
    assertThat(next).as("the guest's count").isGreaterThan(count);
    count = next;
  }

  @Override
  public void write(int number) throws IOException {
    countOnce();
  }

  @Override
  public void check(List<Integer> acknowledged) throws IOException {
    countOnce();
  }

  @Override
  public void fill(int piece) throws IOException {
    Path program = nodes.folder.resolve("padded.wasm");
    try (OutputStream out = Files.newOutputStream(program)) {
      out.write(WasmLoader.counter());
      out.write(PADDING);
      out.write(Filler.noise(piece, (16 << 20) - 1));
    }
    nodes.troupe("vm", "run", program, "--name=fill" + piece, "--port=0");
    nodes.troupe("vm", "stop", "fill" + piece);
  }

  @Override
  public OptionalInt startsAt() {
    return OptionalInt.of(512 + 48);
  }

  @Override
  public String refusal() {
    return "vm must leave";
  }

  @Override
  public void free(int pieces) throws IOException {
    for (JsonNode guest : guests()) {
      String name = guest.path("name").asText();
      if (name.startsWith("fill")) {
        nodes.troupe("vm", "rm", name);
      }
    }
  }
}
