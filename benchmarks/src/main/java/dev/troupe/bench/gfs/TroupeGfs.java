package dev.troupe.bench.gfs;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes with the settings that they are delivered with. */
public record TroupeGfs(String name, Deployment where, String version) implements FileSystems {

  /** As on the command line. */
  public static final String NAME = "troupe";

  /** The same nodes with the master's log on one of them, as HDFS has it on its one name node. */
  public static final String PINNED = "troupe-pinned";

  /** One of the two by its name; built before this returns, if it was not. */
  public static TroupeGfs named(String name, Deployment where)
      throws IOException, InterruptedException {
    return new TroupeGfs(name, where, TroupeNodes.version(where.launcher()));
  }

  private boolean pinned() {
    return name.equals(PINNED);
  }

  @Override
  public String setup() {
    return "three nodes by "
        + where.label()
        + ", with troupe.gfs.sync = ack, so three replicas sync each write, and "
        + (pinned() ? "the pinned master its log" : "two of three nodes the master's log");
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public MeasuredFiles start(Path folder, int clients) throws IOException, InterruptedException {
    String settings = pinned() ? "troupe.gfs.master-node = n1" : "";
    return GfsFiles.start(where.nodes(folder, settings), clients);
  }
}
