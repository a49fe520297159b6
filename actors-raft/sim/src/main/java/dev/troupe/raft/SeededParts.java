package dev.troupe.raft;

import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.testkit.sim.SimNodeContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Gives most seeds thrifty replication and the shared beat, as a real node has them. */
class SeededParts implements WorldParts {

  /** Tests rely on the exact runs of lower seeds, which have neither. */
  static final long FIRST_SEED = 10_000;

  private static final long FIRST_WITH_GROUP_IDS = 100_000;

  private final long seed;

  SeededParts(long seed) {
    this.seed = seed;
  }

  @Override
  public boolean isThrifty() {
    return seed >= FIRST_SEED && seed % 7 != 0;
  }

  @Override
  public boolean hasGroupIds() {
    return seed >= FIRST_WITH_GROUP_IDS;
  }

  @Override
  public RaftNetwork network(ActorContext<?> context, SimNodeContext node, RaftNetwork usual) {
    boolean shares = seed >= FIRST_SEED && seed % 11 != 0;
    return shares ? SimulatedBeat.start(context, node, usual, () -> {}) : usual;
  }
}
