package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Cancellable;

/** The clients of a run and their mishaps. One that has ended is followed by a new one. */
final class SimClients {
  /** Writes renew a session by themselves; the others depend on their member's touches. */
  private enum Role {
    WRITER(150),
    READER(200),
    LOCKER(350),
    IDLER(2_500);

    final long paceMillis;

    Role(long paceMillis) {
      this.paceMillis = paceMillis;
    }
  }

  private static final class Seat {
    final Role role;
    SimClient client;
    LockUser lock;

    Seat(Role role) {
      this.role = role;
    }
  }

  private static final Duration TICK = Duration.ofMillis(25);
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final SimEnsemble ensemble;
  private final ZooKeeperWorld world;
  private final Workload workload;
  private final Registers registers;
  private final List<Seat> seats = new ArrayList<>();
  private final List<SimClient> all = new ArrayList<>();
  private final List<LockUser.Holding> holdings = new ArrayList<>();
  private final List<Cancellable> load = new ArrayList<>();
  private Cancellable ticks;

  SimClients(SimEnsemble ensemble) {
    this.ensemble = ensemble;
    this.world = ensemble.world;
    this.workload = new Workload(world);
    this.registers = new Registers(world);
  }

  void begin() {
    for (Role role :
        List.of(
            Role.WRITER,
            Role.WRITER,
            Role.WRITER,
            Role.READER,
            Role.LOCKER,
            Role.LOCKER,
            Role.IDLER)) {
      Seat seat = new Seat(role);
      seats.add(seat);
      fill(seat);
      Duration pace = Duration.ofMillis(role.paceMillis + seats.size());
      load.add(world.sim.events("load" + seats.size(), pace, () -> act(seat)));
    }
    load.add(world.sim.events("mishap", Duration.ofMillis(400), this::mishap));
    ticks = world.sim.every(TICK, () -> seats.forEach(this::tick));
  }

  private void fill(Seat seat) {
    seat.client = new SimClient(ensemble, "c" + (all.size() + 1));
    seat.lock = new LockUser(world, seat.client, holdings);
    seat.client.listen(seat.lock);
    all.add(seat.client);
  }

  private void tick(Seat seat) {
    if (seat.client.hasEnded()) {
      fill(seat);
    }
    seat.client.tick();
  }

  private void act(Seat seat) {
    SimClient client = seat.client;
    if (!client.isReady()) {
      return;
    }
    boolean writes = seat.role == Role.WRITER;
    int choice = world.below(12);
    if (seat.role == Role.LOCKER || (writes && choice == 0)) {
      seat.lock.step();
    } else if (writes && choice == 1) {
      workload.consume(client);
    } else if (choice >= 10) {
      registers.use(client, writes);
    } else {
      workload.pipeline(client, writes);
    }
    client.flush();
  }

  /** Each strikes right behind some requests, so that these and their replies are under way. */
  private void mishap() {
    Seat seat = world.anyOf(seats);
    SimClient client = seat.client;
    SimLink link = client.link();
    if (!client.isReady()) {
      return;
    }
    act(seat);
    long lasting = world.between(50, client.timeout * 3 / 2 / ZooKeeperWorld.MILLI);
    switch (world.below(12)) {
      case 0 -> soon(link + " is killed", client::end);
      case 1 -> soon(link + " loses its power", () -> cutAndEnd(link, client));
      case 2 -> soon(link + " closes its session", () -> close(seat.lock, client));
      case 3, 4 -> soon(link + " stands still for " + lasting, () -> client.standStill(lasting));
      case 5 -> soon(link + " is cut", link::cut);
      case 6 -> soon(link + " holds replies for " + lasting, () -> link.holdReplies(lasting));
      case 7, 8 -> {
        link.holdRequests(lasting / 4);
        soon(link + " is reset, and holds requests for " + lasting / 4, link::reset);
      }
      default -> soon(link + " is reset", link::reset);
    }
  }

  private void soon(String what, Runnable mishap) {
    world.sim.trace("SOON " + what);
    world.after(world.between(0, 12), mishap);
  }

  private static void cutAndEnd(SimLink link, SimClient client) {
    link.cut();
    client.end();
  }

  private static void close(LockUser lock, SimClient client) {
    if (client.isReady()) {
      lock.giveUp();
      client.close();
    }
  }

  /** In the quiet: each client gets a write and a sync answered. */
  void serveAll() {
    load.forEach(Cancellable::cancel);
    Set<Seat> served = new HashSet<>();
    Cancellable asking =
        world.sim.every(
            Duration.ofMillis(300),
            () -> seats.stream().filter(s -> !served.contains(s)).forEach(s -> ask(s, served)));
    world.sim.runUntil("each client is served", () -> served.size() == seats.size(), LIMIT);
    asking.cancel();
  }

  /** The znode outlives all sessions, so that only its own deadline can end it. */
  private void ask(Seat seat, Set<Seat> served) {
    if (seat.client.isReady()) {
      seat.client.ask(Workload.create("/last-", "", CreateMode.TTL_SEQUENTIAL, 6_000, false));
      seat.client.ask(new Request.Sync("/"), response -> served.add(seat));
      seat.client.flush();
    }
  }

  /** All clients go, some without a word. */
  void leave() {
    ticks.cancel();
    for (Seat seat : seats) {
      if (seat.client.link() != null && world.oneIn(2)) {
        seat.client.link().cut();
      }
      seat.client.end();
    }
  }

  void judge() {
    registers.judge();
    LockUser.judge(ensemble, holdings);
  }

  int calls() {
    return all.stream().mapToInt(SimClient::calls).sum();
  }

  int answers() {
    return all.stream().mapToInt(SimClient::answers).sum();
  }
}
