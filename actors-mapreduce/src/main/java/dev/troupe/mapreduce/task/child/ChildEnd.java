package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Fault;

/** Finds out why a child JVM has ended in the middle of a task. */
final class ChildEnd {

  private ChildEnd() {}

  static Fault fault(ChildProcess child, JobSpec job) {
    int code = child.awaitEnd();
    String printed = child.errorText();
    // What the JVM itself prints before it ends with -XX:+ExitOnOutOfMemoryError.
    if (printed.contains("java.lang.OutOfMemoryError")) {
      String text =
          "the job's classes need more than the %s MB of heap that -D job.heap-megabytes=N changes"
              .formatted(job.heapMegabytes());
      return fault(Fault.Kind.OUT_OF_MEMORY, text, child);
    }
    String text =
        code > 128
            ? "the job's JVM was ended by signal " + (code - 128)
            : "the job's JVM has ended with exit code %s; does a class call System.exit?"
                .formatted(code);
    return fault(Fault.Kind.EXIT, text, child);
  }

  static Fault fault(Fault.Kind kind, String text, ChildProcess child) {
    return new Fault(kind, text, child.errorText(), child.status().record(), -1);
  }
}
