package dev.troupe.bench.gfs;

import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes on this machine as {@code ./troupe up} starts them. */
public final class TroupeGfs implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "troupe";

  private final Path launcher;
  private final String version;

  private TroupeGfs(Path launcher, String version) {
    this.launcher = launcher;
    this.version = version;
  }

  /** As it is delivered; built before this returns, if it was not. */
  public static TroupeGfs asDelivered(Path launcher) throws IOException, InterruptedException {
    return new TroupeGfs(launcher, TroupeNodes.version(launcher));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public String setup() {
    return "three nodes by ./troupe up, settings as they are delivered; troupe.gfs.sync = ack, so"
        + " three replicas sync each write, and two of three nodes the master's log";
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException {
    return GfsFiles.start(new TroupeNodes(launcher, folder, ""), clients);
  }
}
