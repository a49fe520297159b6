package dev.troupe.frangipani.lock;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/** What the lock server's journal holds. */
@InternalApi
public sealed interface LockEvent extends KryoMessage {
  /** A server has begun a new epoch. */
  record Started() implements LockEvent {}

  /** A workstation has mounted. */
  record Leased(Lease lease) implements LockEvent {}

  /** The lease is over, and its locks stay until its log is replayed. */
  record Expired(long lease) implements LockEvent {}

  /** No other workstation replays that log while the recoverer can write. */
  record Assigned(long lease, long recoverer) implements LockEvent {}

  /** Its log needs no replay any more. */
  record Closed(long lease) implements LockEvent {}
}
