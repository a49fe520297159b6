package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Nodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** Runs jobs on our nodes by the commands that a user types. */
final class ClusterRunner implements JobRunner {

  private static final String OUTPUT = "/result";
  private static final String REDUCERS = "-Djob.reducers=" + MapReducePlan.REDUCERS;

  /** A work's small and whole input stay in GFS, since the next work may read them too. */
  private static final int KEPT_INPUTS = 2;

  private final Nodes nodes;
  private final AtExit end;
  private final TroupeJobs system;
  private final Deque<Path> uploaded = new ArrayDeque<>();
  private Path input;

  private ClusterRunner(Nodes nodes, AtExit end, TroupeJobs system) {
    this.nodes = nodes;
    this.end = end;
    this.system = system;
  }

  static ClusterRunner start(Nodes nodes, TroupeJobs system)
      throws IOException, InterruptedException {
    AtExit end = AtExit.of(nodes::close);
    try {
      nodes.start(system.nodes());
      return new ClusterRunner(nodes, end, system);
    } catch (IOException | InterruptedException | RuntimeException e) {
      end.close();
      throw e;
    }
  }

  Nodes nodes() {
    return nodes;
  }

  @Override
  public void put(Path local) throws IOException, InterruptedException {
    input = Path.of("/").resolve(local.getFileName());
    if (uploaded.remove(input)) {
      uploaded.add(input);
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
        kind == JobKind.SORT
            ? List.of("sort", REDUCERS)
            : List.of("run", "--jar=" + system.jar(), "--job=" + system.program(kind), REDUCERS);
    mr(words, kind.partsOf(input), OUTPUT);
  }

  @Override
  public void ask(Question question) throws IOException, InterruptedException {
    Path source = sources().resolve(question.name() + ".java");
    mr(
        List.of("run", source.toString()),
        question.tables().stream().map(input::resolve).toList(),
        OUTPUT + "/" + question.name());
  }

  private Path sources() {
    return nodes.folder().resolve("sources");
  }

  private void mr(List<String> command, List<Path> inputs, String output)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(command);
    system.tuning().parameters().forEach((name, value) -> words.add("-D" + name + "=" + value));
    inputs.forEach(part -> words.add(part.toString()));
    words.add(output);
    nodes.troupe(LIMIT, "mr", words.toArray(String[]::new));
  }

  @Override
  public void restart() throws IOException, InterruptedException {
    nodes.restart();
    Files.createDirectories(sources());
    for (Question question : Question.hour()) {
      // With this line, no classes that an earlier turn has compiled can serve the file.
      String mark = "// " + UUID.randomUUID() + "\n";
      Files.writeString(sources().resolve(question.name() + ".java"), question.source() + mark);
    }
    // The start ends when GFS writes: a new master first waits for more chunkservers.
    Path probe = Files.writeString(nodes.folder().resolve("probe"), "probe");
    nodes.troupe(LIMIT, "gfs", "put", probe.toString(), "/started-" + UUID.randomUUID());
  }

  @Override
  public void discard() throws IOException, InterruptedException {
    nodes.troupe(LIMIT, "gfs", "rm", "-r", "--for-good", OUTPUT);
  }

  @Override
  public Path output() throws IOException, InterruptedException {
    Path copy = nodes.folder().resolve("result");
    nodes.troupe(LIMIT, "gfs", "get", "-r", OUTPUT, copy.toString());
    discard();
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
