package dev.troupe.bench.launch;

import java.io.IOException;

/** Something that is done with files or processes, and so may fail or wait. */
public interface Action {
  void run() throws IOException, InterruptedException;
}
