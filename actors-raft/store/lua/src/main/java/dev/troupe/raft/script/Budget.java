package dev.troupe.raft.script;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * The work that scripts may still do. It is counted, not timed, so all replicas stop a script at
 * the same instruction. The limits are no settings, as replicas and replays must agree on them.
 */
public final class Budget {
  static final long STEPS = 1_000_000;
  static final long BYTES = 16 << 20;
  private static final long WIDE_STEPS = 5_000_000;
  private static final long WIDE_BYTES = 64 << 20;

  // In a collecting budget, data earns a script more steps. So a mere loop ends early.
  private static final long FIRST_STEPS = 100_000_000;
  private static final long MOST_STEPS = 600_000_000;
  private static final int STEPS_PER_CALL = 2_000;
  private static final int STEPS_PER_DATA_BYTE = 16;

  /** To build a string takes up to three times its size. */
  private static final int LONGEST_STRING = 32 << 20;

  private static final int MOST_COMPILED = 500;

  /** Bounds every recursion, so that a script never reaches the end of the thread's stack. */
  static final int DEPTH = 200;

  static final int STRING_OVERHEAD = 40;

  private static final int BYTES_PER_STEP = 32;

  /** Ends a script. It is no {@link ScriptError}, so {@code pcall} does not catch it. */
  static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1;

    Exceeded(String limit) {
      super("Script exceeded the limit of " + limit, null, false, false);
    }
  }

  /** The scripts whose compilation is paid for, by their source. */
  final Map<String, Script> compiled = new HashMap<>();

  /** Null if a reply counts as the script's memory. */
  LongPredicate admitsReply;

  /** False: a limit or a missing feature is an error like the script's own. */
  boolean raisesRefusals;

  private long mostSteps;
  private final long mostBytes;
  private int exceeded;
  private long steps;
  private long bytes;
  private boolean collects;
  private long liveBytes;
  private long codeBytes;
  private long collectAt = Long.MAX_VALUE;

  /** A full budget, for one thread. */
  public Budget() {
    this(STEPS, BYTES);
  }

  private Budget(long mostSteps, long mostBytes) {
    this.mostSteps = mostSteps;
    this.mostBytes = mostBytes;
  }

  /** A budget with which a queue's script can clean thousands of jobs. */
  public static Budget wide() {
    return new Budget(WIDE_STEPS, WIDE_BYTES);
  }

  /** A budget in which each script may hold so many bytes at a time. */
  public static Budget collecting(long mostBytes) {
    Budget budget = new Budget(FIRST_STEPS, mostBytes);
    budget.collects = true;
    return budget;
  }

  /** For work that is paid for already. */
  static Budget unlimited() {
    return new Budget(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** The judge gets the size of each reply before that is made. No limit strikes after its yes. */
  public void admitRepliesBy(LongPredicate judge) {
    admitsReply = judge;
  }

  /** Whether the next runs end with a {@link Refusal} where Redis would go on. */
  public void raiseRefusals(boolean raises) {
    raisesRefusals = raises;
  }

  /** Returns the script's error for what the engine lacks, unless that is a refusal. */
  ScriptError lack(String why) {
    if (raisesRefusals) throw Refusal.unsupported(why);
    return new ScriptError(why);
  }

  /** The memory that the running script did not hold when that was last measured. */
  public long freeBytes() {
    return mostBytes - liveBytes;
  }

  /** A script, or one of its commands, begins with or returns so many bytes. */
  void earn(long dataBytes) {
    if (collects) {
      mostSteps =
          Math.min(MOST_STEPS, mostSteps + STEPS_PER_CALL + STEPS_PER_DATA_BYTE * dataBytes);
    }
  }

  /** The values of the script before are garbage. */
  void beginRun() {
    codeBytes = 0;
    if (collects) collected(0);
  }

  /** Pays for finding a script by its source, unless the store does. */
  void lookUp(int sourceBytes) {
    if (!collects) scan(sourceBytes);
    else if (compiled.size() > MOST_COMPILED) compiled.clear();
  }

  boolean collects() {
    return collects;
  }

  boolean wantsCollection() {
    return bytes > collectAt;
  }

  /** Gives back all memory but what {@link LiveValues} has found. */
  void collected(long found) {
    liveBytes = bytes = Math.min(bytes, found + codeBytes);
    collectAt = bytes + Math.max(mostBytes / 64, freeBytes() / 8);
  }

  /** Pays for code that a script compiles, until the script ends. */
  void allocateCode(int sourceBytes) {
    if (collects) {
      long size = 1024 + 16L * sourceBytes;
      codeBytes += size;
      allocate(size);
    }
  }

  void checkLength(long length) {
    if (collects && length > LONGEST_STRING)
      throw new Exceeded(LONGEST_STRING + " bytes in a string");
  }

  /** How many scripts a limit has ended. */
  public int exceeded() {
    return exceeded;
  }

  void noteExceeded() {
    exceeded++;
  }

  /** The steps that were taken so far. */
  long stepsTaken() {
    return Math.min(steps, mostSteps);
  }

  void steps(long count) {
    steps += count;
    if (steps > mostSteps) throw new Exceeded(mostSteps + " steps");
  }

  /** Pays for memory. The JVM's collector gives nothing back, as it differs between replicas. */
  void allocate(long count) {
    bytes += count;
    if (bytes > mostBytes) throw new Exceeded(mostBytes + " bytes of memory");
    steps(count / BYTES_PER_STEP);
  }

  /** Pays for a simple loop over so many bytes or slots. */
  void scan(long count) {
    steps(count / 8);
  }

  /** Pays for an error that leaves so many levels of recursion, at which the JVM is slow. */
  void unwind(int levels) {
    steps(100L * levels);
  }

  void allocateString(long length) {
    checkLength(length);
    allocate(STRING_OVERHEAD + length);
  }

  String substring(String text, int from, int to) {
    allocateString(to - from);
    return text.substring(from, to);
  }

  static void checkDepth(int depth) {
    if (depth > DEPTH) throw new Exceeded(DEPTH + " levels of nesting");
  }
}
