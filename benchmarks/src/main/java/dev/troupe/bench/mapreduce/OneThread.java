package dev.troupe.bench.mapreduce;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@link PlainThread} in a JVM of its own, whose heap holds the whole input. */
public final class OneThread implements JobSystem {

  /** As on the command line. */
  public static final String NAME = "plain";

  private final long heapMegabytes;

  /** For inputs of up to so many bytes. */
  public OneThread(long bytes) {
    // A line of 100 bytes takes 150 in a list of strings, and a third of the heap is for the young.
    this.heapMegabytes = 512 + 3 * (bytes >> 20);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String version() {
    return Runtime.version().toString();
  }

  @Override
  public String setup() {
    return "one hand-written thread, from a local file to a local file, which it syncs";
  }

  @Override
  public JobRunner start(Path folder) throws IOException {
    String classPath = System.getProperty("java.class.path");
    return JvmRunner.start(
        folder, heapMegabytes, List.of("-cp", classPath, PlainThread.class.getName()));
  }
}
