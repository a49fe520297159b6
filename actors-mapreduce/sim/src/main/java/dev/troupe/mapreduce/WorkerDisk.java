package dev.troupe.mapreduce;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a node writes to its local disk in large pieces. The files are real ones, since the engine
 * sorts and merges them; whether a write fails, the simulated disk says.
 */
record WorkerDisk(SimFiles simulated) {

  private static final String PROBE = "probe";

  /** Fails if the simulated disk fails now, or is full. */
  void use() throws IOException {
    simulated.append(PROBE, new byte[0]);
  }

  void write(Path to, byte[] bytes) throws IOException {
    use();
    Files.write(to, bytes);
  }
}
