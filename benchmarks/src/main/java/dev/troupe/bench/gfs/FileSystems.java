package dev.troupe.bench.gfs;

import dev.troupe.bench.result.Measured;
import java.io.IOException;
import java.nio.file.Path;

/** What can hold files. */
public interface FileSystems extends Measured {

  /** Begins a turn with so many clients; all that it writes is in this folder. */
  MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException;
}
