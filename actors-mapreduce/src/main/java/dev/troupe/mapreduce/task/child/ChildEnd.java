package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.Fault;

/** Finds out why a child JVM has ended in the middle of a task. */
final class ChildEnd {

  /** What a JVM prints before it ends for -XX:+ExitOnOutOfMemoryError. */
  private static final String NO_MEMORY = "Terminating due to java.lang.OutOfMemoryError";

  private ChildEnd() {}

  static Fault fault(ChildProcess child, int code, AttemptOutput output) {
    if (output.tail().contains(NO_MEMORY)) {
      String text =
          "the job's classes need more than the %s MB of heap that -D job.heap-megabytes=N changes"
              .formatted(child.heapMegabytes());
      return fault(Fault.Kind.OUT_OF_MEMORY, text, child, output);
    }
    String text =
        code > 128
            ? "the job's JVM was ended by signal " + (code - 128)
            : "the job's JVM has ended with exit code %s; does a class call System.exit?"
                .formatted(code);
    return fault(Fault.Kind.EXIT, text, child, output);
  }

  static Fault fault(Fault.Kind kind, String text, ChildProcess child, AttemptOutput output) {
    return new Fault(kind, text, output.tail(), child.status().record(), -1);
  }
}
