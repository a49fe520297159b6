package dev.troupe.vmft.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.Guests;
import dev.troupe.vmft.VmNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one C program natively and as a guest with a backup, under the same seeded clients. {@code
 * -Dvm.seeds=N} sets the number of seeds.
 */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("client")
@Tag("cluster")
@Tag("processes")
class LinuxDifferentialTest {
  private static final int SEEDS = Integer.getInteger("vm.seeds", 30);

  /** Linux forgets the account of a client that has reset its connection. */
  private static final String SETTINGS =
      """
      troupe.allowed-accounts = ["*"]
      troupe.vm { failure-timeout = 20s, gateway.timeout = 60s, call-timeout = 60s, hash-every = 100ms }
      """;

  /** An error in the place of another outcome, after the same bytes. */
  private record Difference(
      Scenario scenario, String call, String onLinux, String error, String cause) {
    boolean explains(Scenario played, String expected, String actual) {
      return played == scenario
          && expected.startsWith(call)
          && expected.replaceFirst(onLinux + "$", error).equals(actual);
    }
  }

  private static final List<Difference> KNOWN =
      List.of(
          new Difference(
              Scenario.SERVER_CLOSES_ITS_LISTENER,
              "another client",
              "ECONNREFUSED",
              "ECONNRESET",
              "the gateway keeps the port"),
          new Difference(
              Scenario.CLIENT_RESETS_DURING_A_WRITE,
              "server write",
              "ECONNRESET",
              "EPIPE",
              "the client is gone"),
          new Difference(
              Scenario.CLIENT_RESETS_DURING_A_WRITE,
              "server read",
              "end",
              "ECONNRESET",
              "Linux reports a reset only once"),
          new Difference(
              Scenario.CLIENT_LEAVES_EARLY,
              "server read",
              "end",
              "ECONNRESET",
              "the reset came before the gateway had read the end"),
          new Difference(
              Scenario.SERVER_CRASHES,
              "client read",
              "end",
              "ECONNRESET",
              "a crash loses the output of its step"));

  @TempDir Path folder;
  private final Map<String, Integer> differences = new TreeMap<>();
  private final List<String> unexplained = new ArrayList<>();
  private int connections;
  private int equal;
  private long bytes;

  @Test
  void bothEndsObserveTheSameAsOnLinuxOrAnError() throws Exception {
    byte[] program = build();
    try (TroupeCluster cluster = TroupeCluster.ofVoters(2).config(SETTINGS).with(VmNode::get)) {
      cluster.start();
      Guests guests = VmNode.get(cluster.system("n1")).guests();
      compareServers(guests, program, SEEDS, Scenario.SERVER_EXITS);
      compareServers(guests, program, 0, Scenario.SERVER_CRASHES);
      compareServers(guests, program, 0, Scenario.SERVER_CLOSES_ITS_LISTENER);
    }
    System.out.printf(
        "VM FT and Linux: %s connections, %s MB, %s equal observations, %s unexplained%n",
        connections, bytes / 1_000_000, equal, unexplained.size());
    differences.forEach(
        (difference, count) -> System.out.println("  " + count + " x " + difference));
    assertThat(unexplained).isEmpty();
  }

  private void compareServers(Guests guests, byte[] program, int seeds, Scenario last)
      throws IOException {
    List<Scenario> scenarios = Stream.of(Scenario.values()).filter(it -> !it.endsServer()).toList();
    guests.run(GuestSpec.of(last.name(), 0), program).toCompletableFuture().join();
    int port = awaitProtected(guests, last.name()).gateways().get(1).port();
    Process server = new ProcessBuilder(folder.resolve("native").toString()).start();
    try (Conversation linux =
            new Conversation(Integer.parseInt(server.inputReader(UTF_8).readLine()));
        Conversation guest = new Conversation(port)) {
      for (int seed = 1; seed <= seeds; seed++) {
        compare(linux, guest, scenarios.get(seed % scenarios.size()), seed);
      }
      assertThat(awaitProtected(guests, last.name()).divergences()).isZero();
      compare(linux, guest, last, seeds);
      bytes += guest.bytes;
    } finally {
      server.destroyForcibly();
    }
  }

  private static GuestStatus awaitProtected(Guests guests, String name) {
    return guests
        .await(name, now -> now.isReady() && now.gateways().size() == 2, Duration.ofMinutes(2))
        .toCompletableFuture()
        .join();
  }

  private void compare(Conversation linux, Conversation guest, Scenario scenario, long seed)
      throws IOException {
    List<String> expected = linux.play(scenario, seed);
    List<String> actual = guest.play(scenario, seed);
    assertThat(expected).as("the native server answers").noneMatch(line -> line.endsWith("null"));
    connections++;
    for (int i = 0; i < expected.size(); i++) {
      count(scenario, seed, expected.get(i), actual.get(i));
    }
  }

  private void count(Scenario scenario, long seed, String expected, String actual) {
    if (expected.equals(actual)) {
      equal++;
      return;
    }
    KNOWN.stream()
        .filter(known -> known.explains(scenario, expected, actual))
        .findFirst()
        .ifPresentOrElse(
            known -> differences.merge(known.toString(), 1, Integer::sum),
            () ->
                unexplained.add(
                    "%s, seed %s: '%s' on Linux, but '%s'"
                        .formatted(scenario, seed, expected, actual)));
  }

  private byte[] build() throws Exception {
    boolean isInstalled =
        Stream.of("bin/clang", "bin/wasm-ld", "bin/wasm-opt", "lib/wasm32-wasi/libc.a")
            .allMatch(file -> Files.exists(Path.of("/usr", file)));
    String why = "needs Debian's clang for WebAssembly: run scripts/install-test-tools";
    assertThat(isInstalled || !"true".equals(System.getenv("CI"))).as(why).isTrue();
    assumeTrue(isInstalled, why);
    String source = Path.of("src/test/c/scripted.c").toAbsolutePath().toString();
    run("/usr/bin/clang", "-O2", "-o", "native", source);
    run("/usr/bin/clang", "--target=wasm32-wasi", "-O2", "-o", "plain.wasm", source);
    run("/usr/bin/wasm-opt", "-O1", "--asyncify", "-o", "guest.wasm", "plain.wasm");
    return Files.readAllBytes(folder.resolve("guest.wasm"));
  }

  private void run(String... command) throws Exception {
    Process tool =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
    assertThat(tool.waitFor()).as("%s", output).isZero();
  }
}
