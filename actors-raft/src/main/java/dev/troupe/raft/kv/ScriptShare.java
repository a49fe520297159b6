package dev.troupe.raft.kv;

import dev.troupe.raft.script.Budget;
import java.util.Random;

/**
 * What the scripts of one entry may use together. A short command can cost the store much time or
 * memory, which the interpreter does not see. So both are bounded here, alike on all members.
 */
final class ScriptShare {

  /** In bytes copied, or what takes about as long. */
  private static final long MOST_WORK = 256L << 20;

  private static final long MOST_GROWTH = 16L << 20;
  private static final long WORK_PER_SOURCE_BYTE = 64;

  final Budget interpreter = new Budget();
  final Random random;
  private final Store store;
  private long bytesBefore;
  private long work;

  ScriptShare(Store store, long seed) {
    this.store = store;
    this.bytesBefore = store.bytes();
    this.random = new Random(seed);
  }

  /** Counts whether this member has compiled the script before or not. */
  void compile(byte[] source) throws CommandException {
    charge(WORK_PER_SOURCE_BYTE * source.length);
  }

  /** Counts work that is about to be done. */
  void charge(long more) throws CommandException {
    done(more);
    if (work > MOST_WORK) {
      throw new CommandException("ERR the script's commands are over their limit of work");
    }
  }

  void done(long more) {
    work += Math.min(more, MOST_WORK + 1);
  }

  /** Rows that a {@link KvScratch} has fetched are no growth. */
  void loaded(long bytes) {
    bytesBefore += bytes;
  }

  void checkGrowth() throws CommandException {
    if (store.bytes() - bytesBefore > MOST_GROWTH) {
      throw new CommandException(
          "ERR a script may add at most " + MOST_GROWTH + " bytes to the store");
    }
  }
}
