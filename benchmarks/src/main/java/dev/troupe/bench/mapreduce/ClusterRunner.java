package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Runs jobs on our nodes by the commands that a user types. */
final class ClusterRunner implements JobRunner {

  private static final String OUTPUT = "/result";
  private static final String REDUCERS = "-Djob.reducers=" + MapReducePlan.REDUCERS;

  /** A work's small and whole input stay in GFS, since the next work may read them too. */
  private static final int KEPT_INPUTS = 2;

  private final Nodes nodes;
  private final AtExit end;
  private final Path jar;
  private final Function<JobKind, String> programs;
  private final Deque<Path> uploaded = new ArrayDeque<>();
  private Path input;

  private ClusterRunner(Nodes nodes, AtExit end, Path jar, Function<JobKind, String> programs) {
    this.nodes = nodes;
    this.end = end;
    this.jar = jar;
    this.programs = programs;
  }

  /** Starts so many nodes. The jar has the classes that {@code programs} names. */
  static ClusterRunner start(Nodes nodes, int count, Path jar, Function<JobKind, String> programs)
      throws IOException, InterruptedException {
    AtExit end = AtExit.of(nodes::close);
    try {
      nodes.start(count);
      return new ClusterRunner(nodes, end, jar, programs);
    } catch (IOException | InterruptedException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  @Override
  public void put(Path local) throws IOException, InterruptedException {
    input = Path.of("/").resolve(local.getFileName());
    if (uploaded.contains(input)) {
      return;
    }
    if (uploaded.size() == KEPT_INPUTS) {
      nodes.troupe(LIMIT, "gfs", "rm", "-r", uploaded.remove().toString());
    }
    nodes.troupe(LIMIT, "gfs", "put", "-r", local.toString(), input.toString());
    uploaded.add(input);
  }

  @Override
  public void run(JobKind kind) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(
            kind == JobKind.SORT
                ? List.of("sort")
                : List.of("run", "--jar=" + jar, "--job=" + programs.apply(kind)));
    words.add(REDUCERS);
    kind.partsOf(input).forEach(part -> words.add(part.toString()));
    words.add(OUTPUT);
    nodes.troupe(LIMIT, "mr", words.toArray(String[]::new));
  }

  @Override
  public Path output() throws IOException, InterruptedException {
    Path copy = nodes.folder().resolve("result");
    nodes.troupe(LIMIT, "gfs", "get", "-r", OUTPUT, copy.toString());
    nodes.troupe(LIMIT, "gfs", "rm", "-r", OUTPUT);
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
