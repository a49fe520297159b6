package dev.troupe.raft;

import java.util.random.RandomGenerator;

/**
 * The requests of one client in a {@link StateMachineSimulation}. It has one under way at a time.
 */
@FunctionalInterface
public interface SimWorkload {

  /** The next request. Draw from {@code random} alone, or the seed will not replay the run. */
  SimRequest next(RandomGenerator random);

  /** The decoded reply to the last request. Not called if the call fails or its node crashes. */
  default void onReply(SimRequest request, Object reply) {}
}
