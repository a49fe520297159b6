package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Retires chunkservers, and takes each away with its disk when the master says that it may leave.
 * Some are down meanwhile, some stay after all, and some come back empty under their names.
 */
final class SimOperator {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** Fewer than most files have replicas. */
  private static final int MIN_STAYING = 2;

  private enum Step {
    RETIRING,
    /** The master has let it go, and it still runs for a while. */
    LEAVING,
    GONE,
    /** The master is to take it for one like the others. */
    RETURNING,
    STAYS
  }

  /** One at most for each chunkserver: a late request must not meet a later retirement. */
  private static final class Leaver {
    final String server;
    final Duration lingers;
    final boolean returns;
    Step step = Step.RETIRING;
    Retirement told;

    /** The incarnation of the operator's node in which a call is under way; 0 for none. */
    int callingIn;

    Leaver(String server, Duration lingers, boolean returns) {
      this.server = server;
      this.lingers = lingers;
      this.returns = returns;
    }
  }

  private final GfsWorld world;
  private final SimNode node;
  private final Map<String, Leaver> leavers = new TreeMap<>();

  /** Chunks whose acknowledged bytes were on no other disk when a chunkserver left with its own. */
  private final Map<Long, String> takenAway = new TreeMap<>();

  private long left;

  SimOperator(GfsWorld world, SimNode node) {
    this.world = world;
    this.node = node;
    world.sim.every(POLL, () -> leavers.values().forEach(this::goOn));
  }

  /** Begins one more retirement, drawn. */
  void strike() {
    RandomGenerator random = world.sim.random();
    String server = world.servers().get(random.nextInt(world.servers().size()));
    long away = leavers.values().stream().filter(leaver -> leaver.step != Step.STAYS).count();
    if (leavers.containsKey(server) || world.servers().size() - away <= MIN_STAYING) {
      world.sim.trace("NOBODY RETIRES NOW");
      return;
    }
    world.sim.trace("RETIRES " + server);
    Leaver leaver =
        new Leaver(server, Duration.ofMillis(random.nextLong(1_500)), random.nextBoolean());
    leavers.put(server, leaver);
    int kind = random.nextInt(5);
    Duration later = Duration.ofMillis(random.nextLong(4_000));
    if (kind == 0) {
      world.sim.schedule(later.dividedBy(4), () -> cancel(leaver));
    } else if (kind == 1) {
      world.switchOff(server);
      world.sim.schedule(later, () -> wake(leaver));
    }
  }

  private void cancel(Leaver leaver) {
    if (leaver.step == Step.RETIRING) {
      world.sim.trace("STAYS AFTER ALL " + leaver.server);
      leaver.step = Step.RETURNING;
    }
  }

  private void wake(Leaver leaver) {
    if (leaver.step != Step.GONE) {
      world.switchOn(leaver.server);
    }
  }

  /** The faults are over: chunkservers that are only down run again. */
  void heal() {
    leavers.values().forEach(this::wake);
  }

  private void goOn(Leaver leaver) {
    if (leaver.step == Step.RETIRING && leaver.told != null && leaver.told.mayLeave()) {
      leaver.step = Step.LEAVING;
      world.sim.schedule(leaver.lingers, () -> takeAway(leaver));
    } else if (leaver.step == Step.RETIRING) {
      call(leaver, user -> user.gfs().retire(leaver.server), told -> leaver.told = told);
    } else if (leaver.step == Step.RETURNING) {
      call(
          leaver,
          user -> user.gfs().endRetirement(leaver.server),
          done -> leaver.step = Step.STAYS);
    }
  }

  private <T> void call(Leaver leaver, Function<User, CompletionStage<T>> ask, Consumer<T> then) {
    if (!node.isUp() || leaver.callingIn == node.lives()) {
      return;
    }
    leaver.callingIn = node.lives();
    GfsWorld.on(
        node,
        user ->
            ask.apply(user)
                .whenComplete(
                    (answer, failure) -> {
                      leaver.callingIn = 0;
                      if (failure == null) {
                        then.accept(answer);
                      }
                    }));
  }

  private void takeAway(Leaver leaver) {
    world.sim.trace("TAKEN AWAY " + leaver.server);
    left++;
    world.switchOff(leaver.server);
    SimNode server = world.sim.node(leaver.server);
    List<Long> handles = FoundReplica.handles(server.files());
    server.files().loseAll();
    handles.stream()
        .filter(handle -> !isKept(handle))
        .forEach(handle -> takenAway.putIfAbsent(handle, leaver.server));
    leaver.step = leaver.returns ? Step.RETURNING : Step.GONE;
    wake(leaver);
  }

  private boolean isKept(long handle) {
    Map<Long, byte[]> acknowledged = world.watch.acknowledged(handle);
    return acknowledged.isEmpty()
        || world.servers().stream()
            .map(server -> FoundReplica.of(world.sim.node(server).files(), handle))
            .filter(replica -> replica != null && replica.intact())
            .anyMatch(
                replica ->
                    acknowledged.entrySet().stream()
                        .allMatch(bytes -> replica.holds(bytes.getKey(), bytes.getValue())));
  }

  /** In quiet each retirement comes to its end. Only chunks of deleted files may have left. */
  void finish(Audit audit) {
    world.sim.runUntil(
        "each retirement ends",
        () ->
            leavers.values().stream()
                .allMatch(one -> one.step == Step.GONE || one.step == Step.STAYS),
        LIMIT);
    for (Leaver leaver : leavers.values()) {
      if (leaver.step == Step.STAYS) {
        // A request to retire that its client had given up may have arrived after the end.
        audit.ask(user -> user.gfs().endRetirement(leaver.server));
      }
    }
    audit
        .paths()
        .forEach(
            (handle, path) -> {
              if (takenAway.containsKey(handle)) {
                throw world.sim.failure(
                    Rule.MAY_LEAVE,
                    "%s left with the last copy of %s of %s"
                        .formatted(takenAway.get(handle), handle, path));
              }
            });
  }

  Counts exercised() {
    return Counts.NONE.with("retirements", leavers.size()).with("servers taken away", left);
  }
}
