package dev.troupe.bench.gfs;

import java.io.IOException;
import java.nio.file.Path;

/** Plain files on this machine's disk, written by this program. */
public class PlainDisk implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "plain";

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
    return "a thread for each client that writes plain files, large ones thrice, and syncs them";
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException {
    return new PlainFiles(folder);
  }
}
