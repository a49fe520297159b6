package dev.troupe.raft.setup;

import dev.troupe.raft.RaftSettings;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the members of one node have together ({@code troupe.raft.node}): each of a thousand groups
 * may be well within its own bounds, and the node still be out of memory. Safe for any thread.
 */
public final class NodeBudget {

  /** With less a group would write snapshots all the time. */
  private static final long LEAST_LOG_BYTES = 16 << 10;

  /** A member is in use once its log has had this fraction of an equal part. */
  private static final int IDLE_FRACTION = 8;

  private final RaftSettings.Node limits;
  private final AtomicInteger members = new AtomicInteger();
  private final AtomicInteger inUse = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong commands = new AtomicLong();
  private volatile long lent;

  public NodeBudget(RaftSettings.Node limits) {
    this.limits = limits;
  }

  /** One more member is on this node, from now on. */
  public Share join() {
    members.incrementAndGet();
    return new Share();
  }

  /** The logs may take so much beyond the setting, in place of what was lent before. */
  public void lendToLogs(long more) {
    lent = more;
  }

  private long allLogBytes() {
    return limits.logBytes() + Math.min(lent, Long.MAX_VALUE - limits.logBytes());
  }

  /** What a log may have while its member counts as idle. */
  private long idleLogBytes() {
    return limits.logBytes() / members.get() / IDLE_FRACTION;
  }

  /** A member's part in it; what it holds, it says on its own thread. */
  public final class Share {

    private long heldBytes;
    private long heldCommands;
    private boolean used;

    private Share() {}

    /** The member holds so much as a leader, in place of what it held before. */
    public void hold(long newBytes, long newCommands) {
      if (newBytes != heldBytes) {
        bytes.addAndGet(newBytes - heldBytes);
        heldBytes = newBytes;
      }
      if (newCommands != heldCommands) {
        commands.addAndGet(newCommands - heldCommands);
        heldCommands = newCommands;
      }
    }

    /** The node's leaders hold as much as they may, whichever of them it is that does. */
    public boolean isSpent() {
      return bytes.get() > limits.maxUncommittedBytes()
          || commands.get() > limits.maxUncommittedCommands();
    }

    /** The member's log has this size. Its first use takes its part from those who had it. */
    public void holdLog(long logBytes) {
      if (!used && logBytes > idleLogBytes()) {
        used = true;
        inUse.incrementAndGet();
      }
    }

    /**
     * To how many bytes this member's log may grow: those in use share what the idle ones leave.
     *
     * @param alone if it were the only one
     */
    public long logBytes(long alone) {
      int sharers = inUse.get() + (used ? 0 : 1);
      int all = members.get();
      if (all < 2) {
        return alone;
      }
      long left = allLogBytes() - (all - sharers) * idleLogBytes();
      return Math.min(alone, Math.max(LEAST_LOG_BYTES, left / sharers));
    }
  }
}
