package dev.troupe.raft.setup;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.snapshot.CheckpointFiles;
import dev.troupe.raft.snapshot.SnapshotFiles;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * All that enters a member from outside: time, chance, network, disk. A behaviour cannot tell
 * whether it is simulated.
 *
 * @param initial who is in the group as long as no log says otherwise; empty for a member that
 *     waits to be added
 * @param quickMachine as in {@code GroupSpec.withQuickMachine}
 * @param client is told of changes of the leader
 * @param observer sees what the member does, on its thread
 * @param share in what the node's members have together
 */
public record RaftSetup(
    String group,
    String self,
    Configuration initial,
    RaftSettings settings,
    RaftClock clock,
    RandomGenerator random,
    RaftNetwork network,
    SnapshotFiles snapshots,
    Supplier<StateMachine> stateMachine,
    boolean quickMachine,
    ActorRef<? super MemberProtocol.RoleChanged> client,
    RaftObserver observer,
    NodeBudget.Share share) {

  public static final String APPLY_DISPATCHER = "troupe.raft.apply-dispatcher";

  /** The only member of its node, whose state machine has a thread of its own. */
  public RaftSetup(
      String group,
      String self,
      Configuration initial,
      RaftSettings settings,
      RaftClock clock,
      RandomGenerator random,
      RaftNetwork network,
      SnapshotFiles snapshots,
      Supplier<StateMachine> stateMachine,
      ActorRef<? super MemberProtocol.RoleChanged> client,
      RaftObserver observer) {
    this(
        group,
        self,
        initial,
        settings,
        clock,
        random,
        network,
        snapshots,
        stateMachine,
        false,
        client,
        observer,
        new NodeBudget(settings.node()).join());
  }

  /** The same member, which founds nothing. */
  public RaftSetup joining() {
    return new RaftSetup(
        group,
        self,
        Configuration.NONE,
        settings,
        clock,
        random,
        network,
        snapshots,
        stateMachine,
        quickMachine,
        client,
        observer,
        share);
  }

  /** Whether its state machine is a {@code DiskStateMachine}. */
  public boolean diskMachine() {
    return snapshots instanceof CheckpointFiles;
  }

  /** Where its state machine runs. */
  public String applyDispatcher() {
    return quickMachine ? RaftSettings.DISPATCHER : APPLY_DISPATCHER;
  }

  public String persistenceId() {
    return "raft-" + group + "|" + self;
  }
}
