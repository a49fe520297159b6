package dev.troupe.raft.kv.scripting;

import dev.troupe.raft.kv.Attempt;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.script.Budget;
import java.util.Random;

/**
 * What the scripts of one entry may use together. A short command can cost the store much time or
 * memory, which the interpreter does not see. So both are bounded here, alike on all members. If
 * the entry is an {@link Attempt}, that does it.
 */
final class ScriptShare {

  /** In bytes copied, or what takes about as long. */
  private static final long MOST_WORK = 256L << 20;

  private static final long MOST_GROWTH = 16L << 20;
  private static final long MOST_PUBLISHED = 4L << 20;
  private static final long WORK_PER_SOURCE_BYTE = 64;
  private static final long WORK_PER_LOOKED_UP_BYTE = 3;

  final Budget interpreter;
  final Random random;
  final Attempt attempt; // null if the entry is none

  private final Store store;
  private long bytesBefore;
  private long work;
  private int refusals;
  private long publishedBytes;

  ScriptShare(Store store, long seed, boolean wide, Attempt attempt) {
    this.attempt = attempt;
    this.interpreter =
        attempt != null ? Budget.collecting(attempt.memory()) : wide ? Budget.wide() : new Budget();
    this.store = store;
    this.bytesBefore = store.bytes();
    this.random = new Random(seed);
  }

  /** Counts whether this member has compiled the script before or not. */
  void compile(byte[] source) throws CommandException {
    charge((attempt == null ? WORK_PER_SOURCE_BYTE : WORK_PER_LOOKED_UP_BYTE) * source.length);
  }

  /** A reply that stays inside a script is bounded by the script's memory alone. */
  KvSettings limitsOfCall(KvSettings limits) {
    return attempt == null
        ? limits
        : limits.withReplyBytes(Math.min(attempt.largestReply(), interpreter.freeBytes()));
  }

  /** Counts work that is about to be done. */
  void charge(long more) throws CommandException {
    if (attempt != null) {
      attempt.charge(more);
      return;
    }
    done(more);
    if (work > MOST_WORK) {
      refusals++;
      throw new CommandException("ERR the script's commands are over their limit of work");
    }
  }

  /** How often a script has run into a limit of the entry. */
  int limitsReached() {
    return refusals + interpreter.exceeded();
  }

  void done(long more) {
    work += Math.min(more, MOST_WORK + 1);
  }

  /** Rows that a {@link dev.troupe.raft.kv.KvScratch} has fetched are no growth. */
  void loaded(long bytes) {
    bytesBefore += bytes;
    if (attempt != null) {
      attempt.loaded(bytes);
    }
  }

  /**
   * More than a part of the {@link dev.troupe.raft.kv.events.Feed} would cost the nodes all their
   * subscribers.
   */
  void published(long bytes) throws CommandException {
    publishedBytes += bytes;
    if (publishedBytes > MOST_PUBLISHED) {
      refusals++;
      throw new CommandException("ERR a script may publish at most " + MOST_PUBLISHED + " bytes");
    }
  }

  void checkGrowth() throws CommandException {
    if (store.bytes() - bytesBefore > MOST_GROWTH) {
      refusals++;
      throw new CommandException(
          "ERR a script may add at most " + MOST_GROWTH + " bytes to the store");
    }
  }
}
