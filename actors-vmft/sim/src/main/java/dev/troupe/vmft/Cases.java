package dev.troupe.vmft;

import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.vmft.VmWorld.Sent;
import dev.troupe.vmft.protocol.VmMessage.Ack;
import dev.troupe.vmft.protocol.VmMessage.Log;
import dev.troupe.vmft.protocol.VmMessage.Segment;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The faults that matter most to a pair of copies, each aimed at its moment. */
final class Cases {
  private static final Duration CUT = Duration.ofMillis(600);

  private final VmWorld world;
  private final Sim sim;
  private Predicate<Sent> fatal = sent -> false;
  private Duration away = Duration.ZERO;
  private Set<String> cut = Set.of();

  Cases(VmWorld world) {
    this.world = world;
    this.sim = world.sim;
    world.carries = this::carries;
  }

  private boolean carries(Sent sent) {
    if (fatal.test(sent)) {
      fatal = any -> false;
      sim.schedule(Duration.ZERO, () -> kill(sent.from()));
    }
    boolean isLog = sent.message() instanceof Log || sent.message() instanceof Ack;
    return !(isLog && cut.contains(sent.from()) && cut.contains(sent.to()));
  }

  private void kill(String node) {
    if (sim.node(node).isUp()) {
      sim.node(node).crash();
      world.restartAfter(node, away);
    }
  }

  /** One of them, if the guest is protected. */
  void strike() {
    if (!world.invariants.isProtected()) {
      return;
    }
    RandomGenerator random = sim.random();
    away = Duration.ofMillis(random.nextInt(20, 700));
    switch (random.nextInt(11)) {
      case 0, 1 -> killAt("primaries killed before an output", Cases::isLog);
      case 2, 3 -> killAt("primaries killed after an output", Cases::isOutput);
      case 4 -> {
        kill(world.backup());
        killAt("primaries killed during a copy", this::isLogOfNextEpoch);
      }
      case 5 -> {
        note("backups killed");
        kill(world.backup());
      }
      case 6 -> cutLogChannel();
      case 7 -> freezePrimary();
      case 8 -> {
        note("clusters stopped in order");
        for (String node : VmWorld.HOSTS) {
          sim.schedule(Duration.ofMillis(random.nextInt(400)), () -> world.stopInOrder(node, away));
        }
      }
      case 9 -> {
        note("backups corrupted");
        world.corruptBackup();
      }
      default -> move();
    }
  }

  private void note(String what) {
    sim.trace(what.toUpperCase(Locale.ROOT));
    world.count(what);
  }

  private void killAt(String what, Predicate<Sent> moment) {
    note(what);
    fatal = moment;
  }

  static boolean isLog(Sent sent) {
    return sent.message() instanceof Log log && log.carriesData();
  }

  static boolean isOutput(Sent sent) {
    return sent.isToGateway() && sent.message() instanceof Segment it && it.carriesData();
  }

  private boolean isLogOfNextEpoch(Sent sent) {
    return isLog(sent)
        && ((Log) sent.message()).protectedFrom() == Long.MAX_VALUE
        && sim.random().nextBoolean();
  }

  /** Both copies still reach the arbiter and all gateways. */
  void cutLogChannel() {
    note("log channels cut");
    cut = Set.of(world.primary(), world.backup());
    sim.schedule(CUT, () -> cut = Set.of());
  }

  private void freezePrimary() {
    note("primaries frozen");
    SimNode primary = sim.node(world.primary());
    primary.pause();
    sim.schedule(away.plusMillis(200), primary::resume);
  }

  void move() {
    note("moves");
    String target = VmWorld.HOSTS.get(sim.random().nextInt(VmWorld.HOSTS.size()));
    var unused = world.on(VmWorld.ARBITER, it -> it.move(VmWorld.GUEST, Optional.of(target)));
  }

  void stop() {
    fatal = any -> false;
    cut = Set.of();
  }
}
