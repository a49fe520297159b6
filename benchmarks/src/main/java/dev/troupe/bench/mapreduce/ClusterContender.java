package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.Input;
import dev.troupe.bench.drawn.Work;
import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Troupe's nodes, which keep each input in GFS from its first work on. */
final class ClusterContender implements Contender {
  private static final String RESULTS = "/results";

  private static final String OF_SESSION = "session";

  private final ClusterRunner runner;
  private final TroupeJobs system;
  private final Path inputs;
  private final Path copy;
  private final Set<String> uploaded = new HashSet<>();

  /** Null unless the current work runs in one. */
  private WatchSession session;

  ClusterContender(ClusterRunner runner, TroupeJobs system, Path inputs) {
    this.runner = runner;
    this.system = system;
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
    boolean watches = system.watches() && work.troupe().get(2).endsWith(".java");
    String output = RESULTS + "/" + (watches ? OF_SESSION : job);
    List<String> words = new ArrayList<>(Work.filled(work.troupe(), "", files, output));
    Path source = Path.of(words.get(2));
    system.tuning().parameters().forEach((name, value) -> words.add(2, "-D" + name + "=" + value));
    if (!watches) {
      troupe(words.get(0), words.subList(1, words.size()).toArray(String[]::new));
      return;
    } else if (session == null) {
      words.addAll(2, List.of("--watch", "--data=" + runner.nodes().folder()));
      words.add(0, system.where().launcher().toString());
      session = new WatchSession(words, source);
    } else {
      session.save();
    }
    session.awaitRun();
  }

  @Override
  public Path output(String job) throws IOException, InterruptedException {
    troupe(
        "gfs", "get", "-r", RESULTS + "/" + (session == null ? job : OF_SESSION), copy.toString());
    return copy;
  }

  @Override
  public void clear(boolean failed) throws IOException, InterruptedException {
    if (session != null) {
      session.end();
      session = null;
    }
    Folders.delete(copy);
    if (!failed) {
      troupe("gfs", "rm", "-r", "--for-good", RESULTS);
    }
  }

  private void troupe(String command, String... words) throws IOException, InterruptedException {
    runner.nodes().troupe(JobRunner.LIMIT, command, words);
  }
}
