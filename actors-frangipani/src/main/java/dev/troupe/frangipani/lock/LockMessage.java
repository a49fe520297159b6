package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.petal.Leases;
import dev.troupe.frangipani.petal.Put;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** What clerks and the lock server tell each other. */
@InternalApi
public sealed interface LockMessage extends KryoMessage {
  /**
   * Renews a lease, or asks for one.
   *
   * @param lease 0 while the clerk has none
   * @param sentNanos by the clerk's clock; it comes back in the answer
   * @param notice of lost changes, for the status; empty without any
   * @param lostPaths their number
   */
  @Growing
  record Renew(Address from, long nonce, long lease, long sentNanos, String notice, int lostPaths)
      implements LockMessage {}

  /** The lease holds, counted from the sending. */
  record Renewed(Lease lease, long sentNanos) implements LockMessage {}

  /**
   * Ends a lease; repeated until it is {@link Over}.
   *
   * @param clean false if its log leaves work for another workstation
   */
  record Unmount(Address from, long nonce, boolean clean) implements LockMessage {}

  /** The lease has ended for good. */
  record Over(long nonce) implements LockMessage {}

  /**
   * Carries the steps of a {@link Channel}.
   *
   * @param epoch counts the starts of lock servers
   * @param first how many steps came before these
   * @param received how many steps of the other direction have arrived
   */
  record Packet(Address from, long lease, long epoch, long first, long received, List<Step> steps)
      implements LockMessage {}

  /** Arrives once and in order, for as long as the lease and the lock server last. */
  sealed interface Step extends KryoMessage {}

  /** A clerk has one under way for a lock, and for more than it holds. */
  record Request(long lock, Mode mode) implements Step {}

  /**
   * With {@code alone} no other clerk has the lock in any mode.
   *
   * @param blocks of the {@link Release} that has made way for it
   */
  @Growing
  record Grant(long lock, Mode mode, boolean alone, List<Put> blocks) implements Step {}

  /** Asks to keep no more than that. */
  record Revoke(long lock, Mode keep) implements Step {}

  /**
   * A release or a downgrade.
   *
   * @param blocks some of those that the lock covers, as Petal has them, which spares the next
   *     holder their reading
   */
  @Growing
  record Release(long lock, Mode from, Mode to, List<Put> blocks) implements Step {}

  /** To a new lock server, for each lock. */
  record Holding(long lock, Mode mode) implements Step {}

  /** After the last {@link Holding}. */
  record Reported() implements Step {}

  /** Asks to replay the log of a lease that Petal refuses by now (§4). */
  record Recover(long lease, int slot) implements Step {}

  /** The log is replayed: its locks may go to others. */
  record Recovered(long lease) implements Step {}

  /** Tells which leases are over. */
  record Roster(Leases leases) implements Step {}
}
