package dev.troupe.aurora.volume;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/**
 * The pages of the database, as one node's engine sees them. Pages are numbered from 0 to {@code
 * Long.MAX_VALUE}; one that holds only zeros takes no space, and one that was never written holds
 * zeros. A log sequence number (LSN) names one state of all pages for ever, on every node: a number
 * that was lost with its writer is never given again. The empty volume has the LSN 0.
 *
 * <p>Any thread may call any method, and none blocks. Each stage ends within {@code
 * troupe.aurora.volume.call-timeout}, and fails with {@link VolumeException}. It may be completed
 * by an actor of the volume, so whatever depends on it must be quick or move to another executor.
 */
@InternalApi
public interface Volume {
  /** The size of each page. */
  int PAGE_BYTES = 4096;

  /** What this node's database instance does. */
  enum State {
    /** A replica that has no state to read yet. */
    ATTACHING,
    /** A replica that serves snapshots. */
    FOLLOWING,
    /** A writer that looks for the end of the log. */
    RECOVERING,
    /** The writer. */
    OPEN,
    /** A writer that lacks a write quorum, and serves only snapshots. */
    READ_ONLY,
    /** A writer that has met a later epoch. It becomes a replica. */
    FENCED
  }

  /**
   * Who writes.
   *
   * @param state of this node
   * @param epoch grows with each appointment of a writer, and stays when that one opens
   * @param writer the node that was last known to be appointed; it may be dead or still recover
   */
  record Role(State state, long epoch, Optional<String> writer) {}

  /** All pages at one read point, which is pinned until {@link #close}. */
  interface Snapshot extends AutoCloseable {
    /** The read point. */
    long lsn();

    /**
     * Reads a page. The stage is already complete if the page is cached. Up to 256 reads may be
     * under way on a node, and further ones wait for them.
     *
     * @return bytes that others share, and that nobody may change
     */
    CompletionStage<byte[]> read(long page);

    /** Lets the segments merge past the read point. A second call does nothing. */
    @Override
    void close();
  }

  /** A mini-transaction (§4.1). It reads what all earlier ones wrote, durable or not. */
  interface Transaction extends Snapshot {
    /**
     * Appends the changes to the log, all or none, and closes this transaction. The next {@link
     * Volume#begin} sees them at once. Without changes, the result tells when all that this
     * transaction has read is durable.
     *
     * @param changes at most one for each page, from the contents that this transaction reads
     * @throws VolumeException if nothing was appended: {@code NOT_WRITER}, {@code NO_QUORUM},
     *     {@code CONFLICT} or {@code TOO_LARGE}
     */
    Commit commit(List<Change> changes);

    /** Tells how much it has changed so far. Much of that on the heap makes long pauses likely. */
    default void hasChanged(long bytes) {}

    /** The reason that it should add no pages, if any. It may still change and erase pages. */
    default Optional<String> lackOfSpace() {
      return Optional.empty();
    }
  }

  /**
   * A transaction in the log.
   *
   * @param lsn the state after it
   * @param durable ends when the volume durable LSN (VDL) has reached {@code lsn}, or fails with
   *     {@code UNKNOWN_OUTCOME}
   */
  record Commit(long lsn, CompletionStage<Void> durable) {}

  /** The role at this moment. */
  Role role();

  /**
   * The newest durable state that this node knows, on a writer or a replica. It may be old.
   *
   * @param atLeast waits for this LSN of a durable commit; 0 waits only until the node is attached
   */
  CompletionStage<Snapshot> snapshot(long atLeast);

  /** A state with each commit that was answered before this call. It needs the writer's lease. */
  CompletionStage<Snapshot> current();

  /**
   * Begins a transaction at the end of the log. The caller lets one write at a time. Waits while
   * the writer recovers or lacks its lease, or while too much of the log is not yet durable. Fails
   * with {@code NOT_WRITER} on a replica, and with {@code NO_QUORUM} on a writer that is read only.
   */
  CompletionStage<Transaction> begin();

  /**
   * Keeps the redo of the next commits on this node until the stage ends, so that they share their
   * messages. Transactions see them at once, but they cannot become durable before then.
   */
  void holdRedo(CompletionStage<?> until);

  /** The limit for the sum of {@link Change#bytes} in one commit. */
  long maxTransactionBytes();
}
