package dev.troupe.gfs;

import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays whole runs of the file system, each decided by a seed: the real master, chunkservers and
 * clients, and all that can go wrong. What is acknowledged must be on the disks at that moment;
 * then, in quiet, everybody must be served again and each chunk get its replicas back; and at the
 * end all that was acknowledged is read.
 */
@InternalApi
public final class GfsSimulation implements Simulation<CountedReport> {

  /** Chunkservers of a run. */
  public static final int SERVERS = 5;

  /** Users of a run. */
  public static final int USERS = 3;

  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(10);

  private static final int MAX_SERVERS = 200;
  private static final Duration QUIET = Duration.ofSeconds(3);

  /** {@code keep-deleted} of {@link GfsWorld}. */
  private static final Duration KEPT = Duration.ofSeconds(2);

  private static final Duration PACE = Duration.ofMillis(100);

  private final String replay;
  private final int servers;
  private final Consumer<String> trace;

  /**
   * @param replay the command that replays a run, as {@link
   *     dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it
   */
  public GfsSimulation(String replay) {
    this(replay, SERVERS, null);
  }

  private GfsSimulation(String replay, int servers, Consumer<String> trace) {
    this.replay = replay;
    this.servers = servers;
    this.trace = trace;
  }

  @Override
  public GfsSimulation tracedTo(Consumer<String> listener) {
    return new GfsSimulation(replay, servers, listener);
  }

  /**
   * The same with another number of chunkservers. The users and the damage grow with it.
   *
   * @throws IllegalArgumentException unless it is 5 to 200
   */
  public GfsSimulation withNodes(int nodes) {
    if (nodes < SERVERS || nodes > MAX_SERVERS) {
      throw new IllegalArgumentException("must be " + SERVERS + " to " + MAX_SERVERS);
    }
    return new GfsSimulation(replay, nodes, trace);
  }

  /** How many users a run has. */
  public int users() {
    return USERS * servers / SERVERS;
  }

  @Override
  public CountedReport run(long seed) {
    return run(seed, true, rare -> {});
  }

  /**
   * A seed that has found something without stalls and holes is replayed without them.
   *
   * @param reached is told each rare case that the run has reached
   */
  CountedReport run(long seed, boolean withStallsAndHoles, Consumer<RareCase> reached) {
    List<String> names = new ArrayList<>();
    for (int i = 1; i <= users(); i++) {
      names.add("user" + i);
    }
    names.add("deleter");
    names.add("auditor");
    boolean packs = GfsWorld.hasPacks(seed);
    if (packs) {
      names.addAll(SimPackers.NODES);
    }
    try (GfsWorld world = new GfsWorld(seed, servers, names, replay)) {
      Sim sim = world.sim;
      world.chunkServers.configure(SimChunkServers.SCRUBBING);
      if (trace != null) {
        sim.traceTo(trace);
      }
      SharedRecords records = new SharedRecords(sim);
      Claims claims = new Claims(sim);
      // Not in each run: no disk is lost that has a chunk's only replica.
      int minReplicas = seed % 3 == 0 ? 1 : 2;
      List<SimUser> users = new ArrayList<>();
      for (String name : names.subList(0, users())) {
        users.add(new SimUser(world, sim.node(name), PACE, records, claims, minReplicas));
      }
      SimDeleter deleter = new SimDeleter(world, sim.node("deleter"), KEPT);
      Optional<SimPackers> packers = packs ? Optional.of(new SimPackers(world)) : Optional.empty();
      ReplicaDamage damage = new ReplicaDamage(world);
      SimOperator operator = new SimOperator(world, sim.node("auditor"));
      JournalStalls stalls =
          new JournalStalls(
              sim, List.of(GfsWorld.MASTER), List.of(GfsActors.MASTER), JournalStalls.SMALL_FLOOD);
      if (withStallsAndHoles) {
        stalls.begin();
        world.servers().forEach(server -> sim.node(server).files().leavesHoles(true));
      }
      if (seed % 7 == 0) {
        world.chunkServers.limitInodesFor(FAULTS);
      }
      trouble(sim, damage, operator, world.buffers);
      stalls.stop();
      packers.ifPresent(SimPackers::stop);
      sim.schedule(QUIET.dividedBy(2), damage::shortenLogs);
      quiet(sim, users);
      deleter.stop();
      Audit audit = new Audit(world, sim.node("auditor"));
      audit.startAllAgain();
      operator.finish(audit);
      audit.awaitReplicas();
      packers.ifPresent(it -> it.awaitCompaction(audit));
      damage.strikeAtRest(audit);
      SimBalancer balancer = new SimBalancer(world, audit);
      if (seed % 2 == 0) {
        balancer.addServerAndBalance();
        audit.awaitReplicas();
        balancer.check();
      }
      users.forEach(user -> audit.read(user.files()));
      deleter.read(audit);
      packers.ifPresent(it -> it.read(audit));
      audit.read(claims);
      audit.read(records);
      world.watch.reached().forEach(reached);
      return report(
          world,
          users,
          damage
              .exercised()
              .plus(deleter.exercised())
              .plus(operator.exercised())
              .plus(world.buffers.exercised())
              .plus(balancer.exercised())
              .plus(packs ? world.watch.exercisedPacks() : Counts.NONE));
    }
  }

  private Duration scaled(long millis) {
    return Duration.ofMillis(millis * SERVERS / servers);
  }

  private void trouble(Sim sim, ReplicaDamage damage, SimOperator operator, FullBuffers buffers) {
    UsualFaults faults = UsualFaults.begin(sim);
    TwoPaths paths = TwoPaths.begin(sim);
    Cancellable files = sim.events("files", scaled(700), damage::strike);
    Cancellable memory = sim.events("buffers", scaled(900), buffers::strike);
    Cancellable retirements = sim.events("retirements", Duration.ofSeconds(3), operator::strike);
    Cancellable takeovers =
        sim.events(
            "takeovers",
            Duration.ofSeconds(6),
            () -> sim.node(GfsWorld.MASTER).tell(SimMasters.Command.TAKE_OVER));
    sim.runFor(FAULTS);
    takeovers.cancel();
    retirements.cancel();
    memory.cancel();
    files.cancel();
    faults.stop();
    paths.stop();
    operator.heal();
  }

  /** The users go on, and each must be served; then all their calls come to an end. */
  private static void quiet(Sim sim, List<SimUser> users) {
    Duration healed = sim.now();
    sim.runFor(QUIET);
    users.forEach(SimUser::stop);
    sim.runUntil(
        "every call has ended",
        () -> users.stream().allMatch(SimUser::isDone),
        Duration.ofSeconds(60));
    users.forEach(user -> user.mustHaveBeenServed(healed));
  }

  private static CountedReport report(GfsWorld world, List<SimUser> users, Counts troubles) {
    return CountedReport.of(
        world.sim,
        users.stream().mapToInt(SimUser::calls).sum(),
        users.stream().mapToInt(SimUser::answered).sum(),
        group -> group.startsWith("user"),
        world.watch.exercised().plus(troubles));
  }
}
