package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.Work;
import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** One session of Spark or DuckDB, on the local inputs. */
record PeerContender(JvmRunner runner, boolean isSpark, Path inputs) implements Contender {

  @Override
  public void prepare(Work work, String job) throws IOException {
    Path output = output(job);
    Files.createDirectories(isSpark ? output.getParent() : output);
    if (work.changes() && isSpark) {
      Path table = inputs.resolve(work.inputs().get(0).folder());
      try (Stream<Path> all = Files.walk(table)) {
        for (Path path : all.toList()) {
          Files.copy(path, output.resolve(table.relativize(path)));
        }
      }
    }
  }

  @Override
  public void run(Work work, Path files, String job) throws IOException {
    List<String> request =
        Work.filled(isSpark ? work.spark() : work.duckDb(), inputs, files, output(job));
    runner.request(request.get(0), request.subList(1, request.size()));
  }

  @Override
  public Path output(String job) {
    return runner.output().resolve(job);
  }

  @Override
  public void clear(boolean failed) throws IOException {
    Folders.delete(runner.output());
    if (failed) {
      runner.restart();
    }
  }
}
