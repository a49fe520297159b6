package dev.troupe.bench.network;

import dev.troupe.bench.drive.JavaCommand;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Network namespaces, and this process's own, each a round trip away from all others. */
final class Machines {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int RELAY_MEGABYTES = 1024;

  private final int count;
  private final Process relay;
  private final List<String> namespaces = new ArrayList<>();

  private Machines(int count, Process relay) {
    this.count = count;
    this.relay = relay;
  }

  /** Refuses where this process has a network already, which might have the same addresses. */
  static Machines start(int count, Duration roundTrip) throws IOException, InterruptedException {
    if (NetworkInterface.networkInterfaces().anyMatch(it -> !it.getName().equals("lo"))) {
      throw new IOException("not in a network of its own: give --round-trip to ./troupe bench");
    }
    // A process of its own, so that the client's garbage collection does not stop the network.
    // Nor may busy nodes delay it.
    List<String> command = new ArrayList<>(List.of("nice", "-n", "-20"));
    command.addAll(JavaCommand.growingHeap(RELAY_MEGABYTES, List.of()));
    command.addAll(List.of("relay", "--micros=" + roundTrip.toNanos() / 1000));
    IntStream.rangeClosed(1, count + 1).mapToObj(Machines::name).forEach(command::add);
    Process relay =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Machines machines = new Machines(count, relay);
    try {
      machines.connect();
      return machines;
    } catch (IOException | InterruptedException e) {
      machines.close();
      throw e;
    }
  }

  private void connect() throws IOException, InterruptedException {
    if (!Relay.READY.equals(relay.inputReader().readLine())) {
      throw new IOException("the relay between the machines does not start");
    }
    for (int number = 1; number <= count; number++) {
      String name = name(number);
      ip("netns add " + name);
      namespaces.add(name);
      ip("link set " + name + " netns " + name);
      ip("-n " + name + " link set lo up");
      bringUp("-n " + name + " ", number);
    }
    bringUp("", count + 1);
  }

  private static void bringUp(String where, int number) throws IOException, InterruptedException {
    ip(where + "address add " + address(number) + "/24 dev " + name(number));
    ip(where + "link set " + name(number) + " up");
  }

  private static void ip(String words) throws IOException, InterruptedException {
    Program.run(List.of(("ip " + words).split(" ", -1)), LIMIT);
  }

  private static String name(int number) {
    return "m" + number;
  }

  /** The machines are numbered from 1. */
  static String address(int number) {
    return "10.0.0." + number;
  }

  /** The words that run a command on one of them, in the same process. */
  static List<String> on(int number, String... command) {
    return Stream.concat(Stream.of("ip", "netns", "exec", name(number)), Stream.of(command))
        .toList();
  }

  /** The devices end with the relay. */
  void close() throws IOException, InterruptedException {
    relay.destroyForcibly().waitFor();
    while (!namespaces.isEmpty()) {
      ip("netns delete " + namespaces.remove(0));
    }
  }
}
