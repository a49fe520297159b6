package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import java.io.IOException;
import java.nio.file.Path;

/** Ours: nodes with the settings that they are delivered with. */
public record TroupeJobs(Deployment where, int nodes, Path jar, String version, boolean handWritten)
    implements JobSystem {

  /** With the default of three nodes. Other numbers are added to it, as in {@code troupe-1}. */
  public static final String NAME = "troupe";

  /** The sum and the join as hand-written jobs, which count as a peer of the pipelines. */
  public static final String HAND_WRITTEN = "troupe-jobs";

  /**
   * As it is delivered; built before this returns, if it was not.
   *
   * @param programs gets the jar of the user's programs
   */
  public static TroupeJobs asDelivered(Deployment where, int nodes, Path programs)
      throws IOException, InterruptedException {
    Path jar = JobSources.jar(programs.resolve(NAME));
    return new TroupeJobs(where, nodes, jar, TroupeNodes.version(where.launcher()), false);
  }

  /** Has the same nodes run the hand-written jobs in place of the pipelines. */
  public TroupeJobs withHandWritten() {
    return new TroupeJobs(where, nodes, jar, version, true);
  }

  @Override
  public String name() {
    return (handWritten ? HAND_WRITTEN : NAME) + (nodes == 3 ? "" : "-" + nodes);
  }

  @Override
  public String setup() {
    return nodes
        + " nodes by "
        + where.label()
        + ", settings as they are delivered, the input in GFS";
  }

  @Override
  public boolean ours() {
    return !handWritten;
  }

  @Override
  public boolean does(JobKind kind) {
    return !handWritten || kind.input() == JobInput.TABLES;
  }

  @Override
  public JobRunner start(Path folder) throws IOException, InterruptedException {
    return ClusterRunner.start(
        where.nodes(folder, ""),
        nodes,
        jar,
        handWritten ? JobSources::handWritten : JobSources::program);
  }
}
