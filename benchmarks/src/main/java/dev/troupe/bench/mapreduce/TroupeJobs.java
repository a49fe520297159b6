package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.network.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Troupe's nodes, of this checkout or another.
 *
 * @param label its name with three nodes. Other numbers are added to it, as in {@code troupe-1}
 * @param jar has the user's programs
 */
public record TroupeJobs(
    String label, Deployment where, int nodes, Path jar, String version, Tuning tuning)
    implements JobSystem {

  /** This checkout's pipelines and jobs. */
  public static final String NAME = "troupe";

  /** The sum and the join as hand-written jobs, which count as a peer of the pipelines. */
  public static final String HAND_WRITTEN = "troupe-jobs";

  /** Drawn pipelines in a session of {@code mr run --watch}, as Spark's are in a session. */
  public static final String WATCH = "troupe-watch";

  /** Another checkout, which counts as a peer too. */
  public static final String BESIDE = "beside";

  /**
   * What differs from Troupe as it is delivered.
   *
   * @param parameters of each job
   * @param settings of each node, as lines of {@code troupe.conf}
   */
  public record Tuning(Map<String, String> parameters, List<String> settings) {
    /** Nothing differs. */
    public static final Tuning NONE = new Tuning(Map.of(), List.of());
  }

  /**
   * Three nodes of a checkout, which is built before this returns, if it was not.
   *
   * @param programs gets the jar of the user's programs
   */
  public static TroupeJobs of(Deployment where, Tuning tuning, Path programs)
      throws IOException, InterruptedException {
    Path jar = JobSources.jar(programs.resolve(NAME));
    return new TroupeJobs(NAME, where, 3, jar, TroupeNodes.version(where.launcher()), tuning);
  }

  /** These jobs on so many nodes. */
  public TroupeJobs on(int count) {
    return new TroupeJobs(label, where, count, jar, version, tuning);
  }

  /** Has the same nodes run the hand-written jobs in place of the pipelines. */
  public TroupeJobs withHandWritten() {
    return new TroupeJobs(HAND_WRITTEN, where, nodes, jar, version, tuning);
  }

  /** Has such nodes run each drawn pipeline at the saves of its file. */
  public TroupeJobs watching() {
    return new TroupeJobs(WATCH, where, nodes, jar, version, tuning);
  }

  boolean watches() {
    return label.equals(WATCH);
  }

  /** Has another checkout, as it is delivered, run the same programs. */
  public TroupeJobs beside(Path launcher) throws IOException, InterruptedException {
    Deployment other = new Deployment(launcher, where.roundTrip());
    return new TroupeJobs(BESIDE, other, nodes, jar, TroupeNodes.version(launcher), Tuning.NONE);
  }

  @Override
  public String name() {
    return label + (nodes == 3 ? "" : "-" + nodes);
  }

  @Override
  public String setup() {
    return nodes
        + " nodes by "
        + where.label()
        + (label.equals(BESIDE) ? " in " + where.launcher().getParent() : "")
        + (tuning.settings().isEmpty()
            ? ", settings as they are delivered"
            : ", the settings " + tuning.settings())
        + (tuning.parameters().isEmpty() ? "" : ", the parameters " + tuning.parameters())
        + ", the input in GFS";
  }

  @Override
  public boolean ours() {
    return label.equals(NAME);
  }

  @Override
  public boolean does(JobKind kind) {
    return !label.equals(HAND_WRITTEN) || kind.input() == JobInput.TABLES;
  }

  /** The class in the jar that does a work. */
  String program(JobKind kind) {
    return label.equals(HAND_WRITTEN) ? JobSources.handWritten(kind) : JobSources.program(kind);
  }

  @Override
  public ClusterRunner start(Path folder) throws IOException, InterruptedException {
    return ClusterRunner.start(where.nodes(folder, String.join("\n", tuning.settings())), this);
  }
}
