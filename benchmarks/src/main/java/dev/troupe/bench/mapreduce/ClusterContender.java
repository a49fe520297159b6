package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.Input;
import dev.troupe.bench.drawn.Work;
import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Troupe's nodes, which keep each input in GFS from its first work on. */
final class ClusterContender implements Contender {
  private static final String RESULTS = "/results";

  private final ClusterRunner runner;
  private final Map<String, String> parameters;
  private final Path inputs;
  private final Path copy;
  private final Set<String> uploaded = new HashSet<>();

  ClusterContender(ClusterRunner runner, Map<String, String> parameters, Path inputs) {
    this.runner = runner;
    this.parameters = parameters;
    this.inputs = inputs;
    this.copy = runner.nodes().folder().resolve("result");
  }

  @Override
  public JobRunner runner() {
    return runner;
  }

  @Override
  public void prepare(Work work, String job) throws IOException, InterruptedException {
    for (Input input : work.inputs()) {
      if (uploaded.add(input.folder())) {
        troupe("gfs", "put", "-r", inputs.resolve(input.folder()).toString(), "/" + input.folder());
      }
    }
    if (work.changes()) {
      troupe("gfs", "snapshot", "/" + work.inputs().get(0).folder(), RESULTS + "/" + job);
    }
  }

  @Override
  public void run(Work work, Path files, String job) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(Work.filled(work.troupe(), "", files, RESULTS + "/" + job));
    parameters.forEach((name, value) -> words.add(2, "-D" + name + "=" + value));
    troupe(words.get(0), words.subList(1, words.size()).toArray(String[]::new));
  }

  @Override
  public Path output(String job) throws IOException, InterruptedException {
    troupe("gfs", "get", "-r", RESULTS + "/" + job, copy.toString());
    return copy;
  }

  @Override
  public void clear(boolean failed) throws IOException, InterruptedException {
    Folders.delete(copy);
    if (!failed) {
      troupe("gfs", "rm", "-r", "--for-good", RESULTS);
    }
  }

  private void troupe(String command, String... words) throws IOException, InterruptedException {
    runner.nodes().troupe(JobRunner.LIMIT, command, words);
  }
}
