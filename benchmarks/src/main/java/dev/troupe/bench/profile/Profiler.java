package dev.troupe.bench.profile;

import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.util.List;

/** Watches JVMs while a work is measured. */
public interface Profiler {
  /** Only has the work measured. */
  Profiler NONE = (work, system, processes, measuring) -> measuring.run();

  /** Does a work, and takes its time. */
  interface Measuring {
    Stint run() throws IOException, InterruptedException;
  }

  /** Watches the JVMs that are among these processes and their descendants when the work begins. */
  Stint during(Work work, String system, List<ProcessHandle> processes, Measuring measuring)
      throws IOException, InterruptedException;

  /** What follows the benchmark's table. */
  default String report() {
    return "";
  }
}
