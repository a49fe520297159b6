package dev.troupe.testkit.sim;

/**
 * Takes the rest of a task off its thread's stack, after its node has died or the run has failed.
 * Of the type that it is because Scala and Pekko take such for fatal: no actor's supervision has to
 * do with it.
 *
 * <p>Other code may catch it and go on. So the thread is marked until the task has ended, and the
 * kit ignores what a marked thread asks of it.
 */
final class Unwound extends VirtualMachineError {
  private static final ThreadLocal<Boolean> UNDER_WAY = ThreadLocal.withInitial(() -> false);

  private Unwound() {
    super("the node was ended in the midst of this task");
  }

  /** Marks this thread; the caller throws the result. */
  static Unwound begin() {
    UNDER_WAY.set(true);
    return new Unwound();
  }

  static boolean isUnderWay() {
    return UNDER_WAY.get();
  }

  /** The task has ended; true if it was being unwound. */
  static boolean end() {
    boolean was = isUnderWay();
    if (was) {
      UNDER_WAY.set(false);
    }
    return was;
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this; // nobody looks at it
  }
}
