package dev.troupe.bench.s3;

import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: three nodes as {@code ./troupe up --with s3} starts them. */
record TroupeS3(String name, Path launcher, String version) implements S3System {
  static final String NAME = "troupe";

  /** As near as GFS comes to a peer that syncs nothing. */
  static final String FLUSH = "troupe-flush";

  @Override
  public String setup() {
    return "three nodes by ./troupe up; three replicas sync "
        + (name.equals(FLUSH) ? "only their creation" : "each write")
        + ", and two of three nodes the master's log";
  }

  @Override
  public int start(Servers servers) throws IOException, InterruptedException {
    String settings = name.equals(FLUSH) ? "troupe.gfs.sync = flush" : "";
    TroupeNodes nodes = new TroupeNodes(launcher, servers.folder, settings);
    servers.atEnd(nodes::close);
    nodes.start(Servers.COUNT, "--with", "s3");
    servers.processes.addAll(nodes.processes());
    return nodes.anyStatus().at("/nodes/0/ports/s3").asInt();
  }

  @Override
  public boolean ours() {
    return true;
  }
}
