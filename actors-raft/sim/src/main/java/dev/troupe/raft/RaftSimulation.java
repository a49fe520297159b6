package dev.troupe.raft;

import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays whole runs of a Raft group, each decided by a seed: real members and clients, and a nemesis
 * that lets everything go wrong that a simulation knows. The properties of Figure 3 are looked at
 * after each step; then, in quiet, everybody must be served again; and at the end the clients'
 * calls are judged.
 */
@InternalApi
public final class RaftSimulation implements Simulation<RunReport> {

  private final RunSettings settings;
  private final String replay;
  private final Consumer<String> trace;
  private final Supplier<StateMachine> machine;

  /**
   * @param replay the command that replays a run, as {@link
   *     dev.troupe.testkit.sim.SimSettings#withReplayHint} takes it
   */
  public RaftSimulation(RunSettings settings, String replay) {
    this(settings, replay, null, AppendStore::new);
  }

  /**
   * @param trace is handed each line of the trace; null for nobody
   * @param machine makes what each member applies commands to, which is judged as an {@link
   *     AppendStore}
   */
  RaftSimulation(
      RunSettings settings, String replay, Consumer<String> trace, Supplier<StateMachine> machine) {
    this.settings = settings;
    this.replay = replay;
    this.trace = trace;
    this.machine = machine;
  }

  @Override
  public RaftSimulation tracedTo(Consumer<String> listener) {
    return new RaftSimulation(settings, replay, listener, machine);
  }

  @Override
  public RunReport run(long seed) {
    try (RaftWorld world = new RaftWorld(seed, settings.members(), parts(seed))) {
      if (trace != null) {
        world.sim.traceTo(trace);
      }
      world.watchMembers();
      world.sim.network().usual(RunConditions.LINKS);
      List<SimClient> clients = clients(world);
      RunConditions.playFaults(world, settings.faults());
      Duration healed = world.sim.now();
      world.sim.runFor(settings.quiet());
      clients.forEach(SimClient::stop);
      clients.forEach(client -> client.mustHaveBeenServed(healed, settings.quiet().dividedBy(2)));
      Exercised exercised = world.exercised(); // before the end has all members take snapshots
      world.finish(keys(world)).forEach(new CallJudge(world.sim, world.calls())::search);
      int answered = (int) world.calls().stream().filter(call -> call.reply != null).count();
      return RunReport.of(world, world.calls().size(), answered, exercised);
    }
  }

  private WorldParts parts(long seed) {
    return new SeededParts(seed) {
      @Override
      public String settings() {
        return RunConditions.settings(seed);
      }

      @Override
      public String replay() {
        return replay;
      }

      @Override
      public StateMachine stateMachine(String node) {
        return machine.get();
      }
    };
  }

  private List<SimClient> clients(RaftWorld world) {
    List<SimNode> nodes = List.copyOf(world.sim.nodes());
    List<SimClient> clients = new ArrayList<>();
    for (int i = 0; i < settings.clients(); i++) {
      SimNode node = nodes.get(i % nodes.size());
      clients.add(new SimClient(world, node, "client" + (i + 1), settings.pace()));
    }
    return clients;
  }

  private static String[] keys(RaftWorld world) {
    TreeSet<String> keys = new TreeSet<>();
    world.calls().forEach(call -> keys.add(call.key));
    return keys.toArray(String[]::new);
  }
}
