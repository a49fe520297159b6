package dev.troupe.raft;

import dev.troupe.raft.typed.SimulatedScenario;
import dev.troupe.testkit.sim.Sim;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Stands before a behavior's machine as {@link WatchedMachine} does, and checks that it serves only
 * the acknowledged state. For that, each command carries the number of the leader's run of it
 * through the log.
 */
final class WatchedSpeculation implements SpeculativeMachine {
  /** A leader's run of one command. */
  record Run(int version, Object after, byte[] reply) {}

  /**
   * The record that all members of a simulation share.
   *
   * @param times the log time of each applied command, by its number
   */
  record Shared(List<Run> runs, Map<Integer, Long> times, TimerWatch timers) {}

  private static final byte SPECULATED = 1;
  private static final int HEADER = 1 + 2 * Integer.BYTES;
  private static final int NO_RUN = -1;

  private final Sim sim;
  private final SimulatedScenario scenario;
  private final int version;
  private final SpeculativeMachine machine;
  private final List<Run> runs;
  private final Shared shared;
  private final WatchedMachine.Watcher watcher;
  private final ToIntFunction<SimRequest> firings;
  private int applied = NO_RUN;
  private int latest = NO_RUN; // applied or speculated

  /**
   * @param firings enters a timer's command among the calls, and returns its number
   */
  WatchedSpeculation(
      Sim sim,
      SimulatedScenario scenario,
      int version,
      Shared shared,
      WatchedMachine.Watcher watcher,
      ToIntFunction<SimRequest> firings) {
    this.sim = sim;
    this.scenario = scenario;
    this.version = version;
    this.machine = scenario.machine(version);
    this.runs = shared.runs();
    this.shared = shared;
    this.firings = firings;
    this.watcher = watcher;
  }

  @Override
  public Execution speculate(long index, long timeMillis, byte[] command) {
    if (command[0] != WatchedMachine.NUMBERED) {
      return new Execution(command, new byte[0]);
    }
    requireStateOf(latest);
    Execution own =
        machine.speculate(
            index, timeMillis, Arrays.copyOfRange(command, WatchedMachine.HEADER, command.length));
    return numbered(ByteBuffer.wrap(command).getInt(1), own);
  }

  @Override
  public long nextDeadline() {
    return shared.timers().isStopped() ? Long.MAX_VALUE : machine.nextDeadline();
  }

  @Override
  public Execution fireTimer(long index, long timeMillis) {
    requireStateOf(latest);
    SimRequest request = scenario.nextFiring(version, machine);
    Execution own = machine.fireTimer(index, timeMillis);
    scenario.onFiring(version, request, own.command());
    return numbered(firings.applyAsInt(request), own);
  }

  @Override
  public boolean confirmBatch() {
    return machine.confirmBatch();
  }

  private Execution numbered(int call, Execution own) {
    latest = runs.size();
    runs.add(new Run(version, scenario.stateOf(version, machine), own.reply()));
    ByteBuffer frame = ByteBuffer.allocate(HEADER + own.command().length);
    frame.put(SPECULATED).putInt(call).putInt(latest).put(own.command());
    return new Execution(frame.array(), own.reply());
  }

  /** Returns the leader's reply, so that the sessions of all versions stay comparable. */
  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (command[0] == WatchedMachine.NUMBERED) {
      sim.found("outcomes are recorded", "entry " + index + " was appended without being run");
    }
    if (command[0] != SPECULATED) {
      return new byte[0];
    }
    byte[] own =
        machine.apply(index, timeMillis, Arrays.copyOfRange(command, HEADER, command.length));
    applied = ByteBuffer.wrap(command).getInt(WatchedMachine.HEADER);
    latest = Math.max(latest, applied);
    Run run = runs.get(applied);
    if (!scenario.upgrades() && !Arrays.equals(own, run.reply())) {
      sim.found("same reply", "two members differ in their reply to entry " + index);
    }
    int call = ByteBuffer.wrap(command).getInt(1);
    shared.times().put(call, timeMillis);
    shared.timers().applied(index, machine.nextDeadline(), scenario.lastDeadline(machine));
    watcher.applied(call, index, run.reply());
    return run.reply();
  }

  @Override
  public byte[] query(byte[] query) {
    return query(query, 0);
  }

  @Override
  public byte[] query(byte[] query, long timeMillis) {
    requireStateOf(applied);
    return machine.query(query, timeMillis);
  }

  private void requireStateOf(int run) {
    Object own = scenario.stateOf(version, machine);
    if (run != NO_RUN && !runs.get(run).after().equals(own)) {
      sim.found(
          "the acknowledged state is kept",
          "version %s serves %s instead of %s".formatted(version + 1, own, runs.get(run).after()));
    }
  }

  /** Nobody was answered from a batch that is cut short, so another version may redo it. */
  @Override
  public void newLeader(long timeMillis) {
    if (!machine.isSettled() && scenario.upgrades()) {
      applied = NO_RUN;
      latest = NO_RUN;
    }
    machine.newLeader(timeMillis);
  }

  @Override
  public void abandon() {
    latest = applied;
    machine.abandon();
  }

  @Override
  public Capture capture() {
    requireStateOf(applied);
    int run = applied;
    Capture state = machine.capture();
    return out -> {
      new DataOutputStream(out).writeInt(run);
      state.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    applied = new DataInputStream(in).readInt();
    latest = applied;
    machine.restore(in);
  }

  @Override
  public byte[] outcomes(long index) {
    return machine.outcomes(index);
  }

  @Override
  public boolean isUnchecked() {
    return machine.isUnchecked();
  }

  @Override
  public void expect(long index, byte[] outcomes) {
    machine.expect(index, outcomes);
  }

  @Override
  public boolean isSettled() {
    return machine.isSettled();
  }

  @Override
  public void acceptChanges(boolean accepts) {
    machine.acceptChanges(accepts);
  }

  @Override
  public boolean takeSnapshotWish() {
    return machine.takeSnapshotWish();
  }

  @Override
  public void onSnapshot(long index) {
    machine.onSnapshot(index);
  }
}
