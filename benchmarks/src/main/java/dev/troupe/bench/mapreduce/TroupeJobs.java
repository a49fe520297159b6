package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: nodes on this machine as {@code ./troupe up} starts them. */
public final class TroupeJobs implements JobSystem {

  /** With the default of three nodes. Other numbers are added to it, as in {@code troupe-1}. */
  public static final String NAME = "troupe";

  private final Path launcher;
  private final int nodes;
  private final Path jar;
  private final String version;

  private TroupeJobs(Path launcher, int nodes, Path jar, String version) {
    this.launcher = launcher;
    this.nodes = nodes;
    this.jar = jar;
    this.version = version;
  }

  /**
   * As it is delivered; built before this returns, if it was not.
   *
   * @param programs gets the jar of the user's word count
   */
  public static TroupeJobs asDelivered(Path launcher, int nodes, Path programs)
      throws IOException, InterruptedException {
    Path jar = JobSources.wordCountJar(programs.resolve(NAME));
    return new TroupeJobs(launcher, nodes, jar, TroupeNodes.version(launcher));
  }

  @Override
  public String name() {
    return nodes == 3 ? NAME : NAME + "-" + nodes;
  }

  @Override
  public String version() {
    return version;
  }

  @Override
  public String setup() {
    return "./troupe up --nodes " + nodes + ", settings as they are delivered, the input in GFS";
  }

  @Override
  public boolean ours() {
    return true;
  }

  @Override
  public JobRunner start(Path folder) throws IOException, InterruptedException {
    return ClusterRunner.start(new TroupeNodes(launcher, folder, ""), nodes, jar);
  }
}
