package dev.troupe.bench.vm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.drive.FreePorts;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.Program;
import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * wrk drives the Go example with a backup, without one, and built for this machine. Both guests
 * have their primary on one node, and are reached through the gateway of a node that has no copy.
 */
public final class VmBench {
  private static final String ROLES = "troupe.node { roles = [store, gfs], with = [vm] }\n";
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String GO = "go";
  private static final String COUNTER = "counter";
  private static final String ALONE = "-alone";

  private record Load(String name, String guest, String path, int connections) {}

  /** The last guest does next to nothing, so it shows the cost of the protocol alone. */
  private static final List<Load> LOADS =
      List.of(
          new Load("Go, handler waits 10 ms", GO, "/next/a?wait=10ms", 8),
          new Load("Go, bound by the processor", GO, "/next/a", 64),
          new Load("the demo's counter", COUNTER, "/", 64));

  /** How much is measured; times are in seconds. */
  public record Plan(int runs, int seconds, int warmUp, int kills) {}

  private final Path source;
  private final Path programs;
  private final Plan plan;
  private final Consumer<String> progress;
  private final TroupeNodes nodes;
  private final VmFigures figures = new VmFigures();

  /** The nodes write to {@code data}; what is built stays in {@code programs}. */
  public VmBench(Path launcher, Path data, Path programs, Plan plan, Consumer<String> progress) {
    this.source = launcher.resolveSibling("examples/guest-go/src/counters.go");
    this.programs = programs;
    this.plan = plan;
    this.progress = progress;
    this.nodes = new TroupeNodes(launcher, data, ROLES);
  }

  /** Measures, and leaves no server and no data behind. */
  public VmFigures run() throws IOException, InterruptedException {
    Wrk wrk = new Wrk(Program.find("wrk", "install Debian's package of that name"));
    build();
    int port = FreePorts.find(1).get(0);
    ProcessBuilder peer = new ProcessBuilder(programs.resolve("native").toString());
    peer.environment().put("PORT", Integer.toString(port));
    Process server = peer.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    AtExit servers =
        AtExit.of(
            () -> {
              server.destroy();
              nodes.close();
            });
    try (servers) {
      progress.accept("starting three nodes, which then compile the guests");
      nodes.start();
      for (String guest : List.of(GO, COUNTER)) {
        String file = programs.resolve(guest + ".wasm").toString();
        String primary = vm("run", file, "--port", "0").path("primary").asText();
        JsonNode alone = vm("run", file, "--port", "0", "--name", guest + ALONE, "--no-backup");
        if (!alone.path("primary").asText().equals(primary)) {
          vm("move", guest + ALONE, primary);
        }
      }
      rates(wrk, port);
      for (String guest : List.of(GO + ALONE, COUNTER + ALONE, COUNTER)) {
        vm("rm", guest);
      }
      for (int kill = 1; kill <= plan.kills(); kill++) {
        progress.accept("kill " + kill + " of " + plan.kills());
        if (kill > 1) {
          nodes.revive();
        }
        pauses();
      }
      return figures;
    } finally {
      Folders.delete(nodes.folder());
    }
  }

  private void build() throws IOException, InterruptedException {
    String go = Program.find("go", "install Go 1.26").toString();
    progress.accept("building " + source.getFileName());
    Files.createDirectories(programs);
    try (InputStream counter =
        VmBench.class.getResourceAsStream("/dev/troupe/vmft/wasm/counter.wasm")) {
      Files.write(programs.resolve(COUNTER + ".wasm"), counter.readAllBytes());
    }
    String module = programs.resolve(GO + ".wasm").toString();
    Program.run(
        List.of("env", "GOOS=wasip1", "GOARCH=wasm", go, "build", "-o", module, source.toString()),
        LIMIT);
    Program.run(
        List.of(go, "build", "-o", programs.resolve("native").toString(), source.toString()),
        LIMIT);
  }

  private void rates(Wrk wrk, int nativePort) throws IOException, InterruptedException {
    progress.accept("warming up for " + plan.warmUp() + " s");
    // A node compiles a program once for all its guests, so this warms those without a backup too.
    JsonNode go = status(GO);
    JsonNode counter = status(COUNTER);
    wrk.run(port(go, go), "/next/a?wait=1ms", 16, plan.warmUp() / 4);
    wrk.run(port(counter, counter), "/", 16, plan.warmUp() / 4);
    wrk.run(port(go, go), "/next/a", 16, plan.warmUp() / 2);
    for (Load load : LOADS) {
      JsonNode before = status(load.guest());
      int with = port(before, before);
      int without = port(status(load.guest() + ALONE), before);
      for (int run = 1; run <= plan.runs(); run++) {
        double[] rates = new double[2];
        for (int turn = run; turn < run + 2; turn++) { // each goes first in every other run
          rates[turn % 2] =
              wrk.run(
                  turn % 2 == 0 ? with : without, load.path(), load.connections(), plan.seconds());
        }
        progress.accept(
            String.format(
                Locale.ROOT,
                "  %s: %.0f a second with a backup, %.0f without",
                load.name(),
                rates[0],
                rates[1]));
        figures.add(load.name(), VmFigures.WITH_BACKUP, rates[0]);
        figures.add(load.name(), VmFigures.WITHOUT, rates[1]);
        figures.add(load.name(), VmFigures.RATIO, rates[0] / rates[1]);
      }
      if (load.guest().equals(GO)) {
        figures.add(
            load.name(),
            VmFigures.NATIVE,
            wrk.run(nativePort, load.path(), load.connections(), plan.seconds()));
      }
      JsonNode after = status(load.guest());
      if (!after.path("epoch").equals(before.path("epoch")) || !isProtected(after)) {
        throw new IOException("the guest has not kept its backup: " + after);
      }
      figures.add(
          load.name(),
          VmFigures.LOG,
          growth(before, after, "logBytes") / growth(before, after, "inputBytes"));
    }
  }

  private static double growth(JsonNode before, JsonNode after, String field) {
    return after.path(field).asDouble() - before.path(field).asDouble();
  }

  /** The first answer after the kill ends the takeover, and the copy to the third node follows. */
  private void pauses() throws IOException, InterruptedException {
    JsonNode guest = status(GO);
    ProcessHandle primary = process(guest.path("primary").asText());
    try (Probe probe = new Probe(port(guest, guest))) {
      long killed = System.nanoTime();
      primary.destroyForcibly();
      probe.ask(); // which a dying node may yet have answered
      probe.ask();
      double takeover = (System.nanoTime() - killed) / 1e6;
      double longest = 0;
      var copied = CompletableFuture.supplyAsync(() -> protectedAfter(guest));
      while (!copied.isDone()) {
        longest = Math.max(longest, probe.ask());
        Thread.sleep(10);
      }
      double pause = copied.join().path("pauseMillis").asDouble();
      progress.accept(
          String.format(
              Locale.ROOT,
              "  takeover %.0f ms, new backup %.0f ms, longest wait meanwhile %.0f ms",
              takeover,
              pause,
              longest));
      figures.add("takeover, from the kill to an answer", VmFigures.PAUSE, takeover);
      figures.add("new backup, the guest stands still", VmFigures.PAUSE, pause);
      figures.add("new backup, a client's longest wait", VmFigures.PAUSE, longest);
    }
  }

  private JsonNode protectedAfter(JsonNode before) {
    try {
      return new Polling(LIMIT, Duration.ofSeconds(1)) // each call starts a JVM
          .first(
              "the guest gets no new backup",
              () ->
                  Optional.of(status(GO))
                      .filter(
                          now ->
                              isProtected(now)
                                  && now.path("takeovers").asLong()
                                      > before.path("takeovers").asLong()));
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean isProtected(JsonNode guest) {
    return guest.path("state").asText().equals("protected");
  }

  /** A guest's port on the node that has no copy of {@code placed}. */
  private static int port(JsonNode guest, JsonNode placed) throws IOException {
    for (JsonNode gateway : guest.path("gateways")) {
      JsonNode node = gateway.path("node");
      if (!node.equals(placed.path("primary")) && !node.equals(placed.path("backup"))) {
        return gateway.path("port").asInt();
      }
    }
    throw new IOException("no gateway on a third node: " + guest);
  }

  private ProcessHandle process(String name) throws IOException, InterruptedException {
    for (JsonNode node : nodes.anyStatus().path("nodes")) {
      if (node.path("name").asText().equals(name)) {
        return ProcessHandle.of(node.path("pid").asLong()).orElseThrow();
      }
    }
    throw new IOException("no node " + name);
  }

  private JsonNode status(String name) throws IOException, InterruptedException {
    for (JsonNode guest : vm("list").path("guests")) {
      if (guest.path("name").asText().equals(name)) {
        return guest;
      }
    }
    throw new IOException("no guest " + name);
  }

  private JsonNode vm(String... words) throws IOException, InterruptedException {
    String[] all = Arrays.copyOf(words, words.length + 1);
    all[words.length] = "--json";
    return JSON.readTree(nodes.troupe(LIMIT, "vm", all));
  }
}
