package dev.troupe.raft.script;

import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;

/**
 * The work that scripts may still do. It is counted, not timed, so all replicas stop a script at
 * the same instruction. The limits are no settings, as replicas and replays must agree on them.
 */
public final class Budget {
  static final long STEPS = 1_000_000;
  static final long BYTES = 16 << 20;
  private static final long WIDE_STEPS = 5_000_000;
  private static final long WIDE_BYTES = 64 << 20;

  /** Bounds every recursion, so that a script never reaches the end of the thread's stack. */
  static final int DEPTH = 200;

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

  private final long mostSteps;
  private final long mostBytes;
  private int exceeded;
  private long steps;
  private long bytes;

  /** A full budget, for one thread. */
  public Budget() {
    this(STEPS, BYTES);
  }

  private Budget(long mostSteps, long mostBytes) {
    this.mostSteps = mostSteps;
    this.mostBytes = mostBytes;
  }

  /** The budget from revision 5 on, with which a queue's script can clean thousands of jobs. */
  @InternalApi
  public static Budget wide() {
    return new Budget(WIDE_STEPS, WIDE_BYTES);
  }

  /** How many scripts a limit has ended. */
  @InternalApi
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

  /** Pays for memory. Garbage is not given back: collectors differ between replicas. */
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
    allocate(40 + length);
  }

  String substring(String text, int from, int to) {
    allocateString(to - from);
    return text.substring(from, to);
  }

  static void checkDepth(int depth) {
    if (depth > DEPTH) throw new Exceeded(DEPTH + " levels of nesting");
  }
}
