package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs jobs on our nodes by the commands that a user types. */
final class ClusterRunner implements JobRunner {

  private static final String INPUT = "/input";
  private static final String OUTPUT = "/result";
  private static final String REDUCERS = "-Djob.reducers=" + MapReducePlan.REDUCERS;

  private final TroupeNodes nodes;
  private final AtExit end;
  private final Path jar;

  private ClusterRunner(TroupeNodes nodes, AtExit end, Path jar) {
    this.nodes = nodes;
    this.end = end;
    this.jar = jar;
  }

  /** Starts so many nodes. The jar has the user's word count. */
  static ClusterRunner start(TroupeNodes nodes, int count, Path jar)
      throws IOException, InterruptedException {
    AtExit end = AtExit.of(nodes::close);
    try {
      nodes.start(count);
      return new ClusterRunner(nodes, end, jar);
    } catch (IOException | InterruptedException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  @Override
  public void put(Path input) throws IOException, InterruptedException {
    nodes.troupe(LIMIT, "gfs", "put", "-r", input.toString(), INPUT);
  }

  @Override
  public void run(JobKind kind) throws IOException, InterruptedException {
    if (kind == JobKind.SORT) {
      nodes.troupe(LIMIT, "mr", "sort", REDUCERS, INPUT, OUTPUT);
    } else if (kind == JobKind.TABLE_SUM) {
      nodes.troupe(
          LIMIT,
          "mr",
          "run",
          "--jar=" + jar,
          "--job=UserTableSum",
          REDUCERS,
          INPUT + "/orders",
          OUTPUT);
    } else if (kind == JobKind.TABLE_JOIN) {
      nodes.troupe(
          LIMIT,
          "mr",
          "run",
          "--jar=" + jar,
          "--job=UserTableJoin",
          REDUCERS,
          INPUT + "/orders",
          INPUT + "/customers",
          OUTPUT);
    } else {
      String job = "--job=" + JobSources.WORD_COUNT;
      nodes.troupe(LIMIT, "mr", "run", "--jar=" + jar, job, REDUCERS, INPUT, OUTPUT);
    }
  }

  @Override
  public Path output() throws IOException, InterruptedException {
    Path copy = nodes.folder().resolve("result");
    nodes.troupe(LIMIT, "gfs", "get", "-r", OUTPUT, copy.toString());
    nodes.troupe(LIMIT, "gfs", "rm", "-r", INPUT, OUTPUT);
    return copy;
  }

  @Override
  public List<ProcessHandle> servers() {
    return nodes.processes();
  }

  @Override
  public void close() throws IOException {
    end.close();
  }
}
