package dev.troupe.frangipani.lock;

import org.apache.pekko.persistence.typed.javadsl.Effect;

/**
 * How the lock server behaves at the moment (§6). No journal has it: each run begins as {@link
 * Starting}.
 *
 * <pre>
 * from        to          when
 * Starting    Recovering  its epoch is durable, and the journal has leases
 * Starting    Serving     its epoch is durable, and the journal has no lease
 * Recovering  Serving     each of those leases has reported its locks, or was closed
 * </pre>
 */
sealed interface LockServerState permits Starting, InEpoch {
  Effect<LockEvent, ClerkTable> onCommand(LockServer.Command command);
}
