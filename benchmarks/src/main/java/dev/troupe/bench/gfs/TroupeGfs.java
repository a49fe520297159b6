package dev.troupe.bench.gfs;

import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes on this machine as {@code ./troupe up} starts them. */
public final class TroupeGfs implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "troupe";

  /** The same nodes with the master's log on one of them, as HDFS has it on its one name node. */
  public static final String PINNED = "troupe-pinned";

  private final Path launcher;
  private final String version;
  private final boolean pinned;

  private TroupeGfs(Path launcher, String version, boolean pinned) {
    this.pinned = pinned;
    this.launcher = launcher;
    this.version = version;
  }

  /** As it is delivered; built before this returns, if it was not. */
  public static TroupeGfs asDelivered(Path launcher) throws IOException, InterruptedException {
    return new TroupeGfs(launcher, TroupeNodes.version(launcher), false);
  }

  /** The same with a pinned master. */
  public static TroupeGfs pinned(Path launcher) throws IOException, InterruptedException {
    return new TroupeGfs(launcher, TroupeNodes.version(launcher), true);
  }

  @Override
  public String name() {
    return pinned ? PINNED : NAME;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public String setup() {
    return "three nodes by ./troupe up, with troupe.gfs.sync = ack, so three replicas sync each write, and "
        + (pinned ? "the pinned master its log" : "two of three nodes the master's log");
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException {
    String settings = pinned ? "troupe.gfs.master-node = n1" : "";
    return GfsFiles.start(new TroupeNodes(launcher, folder, settings), clients);
  }
}
