package dev.troupe.bench.gfs;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes with the settings that they are delivered with. */
public record TroupeGfs(Deployment where, String version, boolean pinned) implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "troupe";

  /** The same nodes with the master's log on one of them, as HDFS has it on its one name node. */
  public static final String PINNED = "troupe-pinned";

  /** As it is delivered; built before this returns, if it was not. */
  public static TroupeGfs asDelivered(Deployment where) throws IOException, InterruptedException {
    return new TroupeGfs(where, TroupeNodes.version(where.launcher()), false);
  }

  /** The same with a pinned master. */
  public static TroupeGfs pinned(Deployment where) throws IOException, InterruptedException {
    return new TroupeGfs(where, TroupeNodes.version(where.launcher()), true);
  }

  @Override
  public String name() {
    return pinned ? PINNED : NAME;
  }

  @Override
  public String setup() {
    return "three nodes by "
        + where.label()
        + ", with troupe.gfs.sync = ack, so three replicas sync each write, and "
        + (pinned ? "the pinned master its log" : "two of three nodes the master's log");
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException {
    String settings = pinned ? "troupe.gfs.master-node = n1" : "";
    return GfsFiles.start(where.nodes(folder, settings), clients);
  }
}
