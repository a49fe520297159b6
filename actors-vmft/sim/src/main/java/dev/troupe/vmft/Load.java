package dev.troupe.vmft;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Clients that connect to any gateway, send requests without waiting, and leave. */
final class Load {
  private static final int AT_ONCE = 4;

  /** Their answers fill the guest's window. */
  private static final int BURST = 900;

  private final VmWorld world;
  private final List<SimClient> all = new ArrayList<>();

  Load(VmWorld world) {
    this.world = world;
  }

  SimClient connect(String node) {
    world.sim.runUntil("a port opens", () -> world.gateway(node).isPresent(), VmWorld.LIMIT);
    return open(node);
  }

  private SimClient open(String node) {
    SimClient client = new SimClient(world, all.size() + 1L, node);
    all.add(client);
    return client;
  }

  void step() {
    RandomGenerator random = world.sim.random();
    List<SimClient> active = all.stream().filter(it -> it.isOpen() && !it.isFinished).toList();
    if (active.size() < AT_ONCE) {
      String node = VmWorld.HOSTS.get(random.nextInt(VmWorld.HOSTS.size()));
      world.gateway(node).ifPresent(port -> open(node).ask(1));
      return;
    }
    SimClient client = active.get(random.nextInt(active.size()));
    int draw = random.nextInt(400);
    if (draw < 6) {
      client.finish();
    } else if (draw < 9) {
      client.reset();
    } else {
      client.ask(draw == 9 ? BURST : random.nextInt(1, 4));
    }
  }

  /** One more request on this connection, and its count. */
  long visit(SimClient client) {
    client.ask(1);
    world.sim.runUntil("a request is answered", () -> !client.isWaiting(), VmWorld.LIMIT);
    world.require(client.isOpen(), "a connection outlasts a takeover", client.lastCount);
    return client.lastCount;
  }

  /** Runs until all is answered, and demands that the counter has counted each request once. */
  void finish() {
    world.sim.runUntil(
        "every open connection gets its answers",
        () -> all.stream().noneMatch(SimClient::isWaiting),
        VmWorld.LIMIT);
    long count = visit(connect("n1"));
    if (world.guest().course().boot() == 1) {
      world.require(
          answered() <= count && count <= asked(),
          "the counter is exact",
          "%s, with %s requests and %s answers".formatted(count, asked(), answered()));
    }
  }

  long broken() {
    return all.stream().filter(client -> client.wasClosedByGateway).count();
  }

  int asked() {
    return all.stream().mapToInt(client -> client.asked).sum();
  }

  int answered() {
    return all.stream().mapToInt(client -> client.answered).sum();
  }
}
