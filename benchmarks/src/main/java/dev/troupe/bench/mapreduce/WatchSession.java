package dev.troupe.bench.mapreduce;

import dev.troupe.bench.launch.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Future;

/** One command of {@code mr run --watch}, which runs its source file at the start and at a save. */
final class WatchSession {
  private final Process process;
  private final BufferedReader said;
  private final Path source;

  WatchSession(List<String> command, Path source) throws IOException {
    this.source = source;
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    said = process.inputReader();
  }

  /** Changes the file, so that it is compiled and run again. */
  void save() throws IOException {
    Files.writeString(source, "// saved\n", StandardOpenOption.APPEND);
  }

  void awaitRun() throws IOException {
    Future<?> limit = Program.endAfter(JobRunner.LIMIT, process::destroy);
    try {
      StringBuilder lines = new StringBuilder();
      for (String line = said.readLine(); line != null; line = said.readLine()) {
        if (line.startsWith("-- done")) {
          return;
        } else if (line.startsWith("-- failed")) {
          break;
        }
        lines.append('\n').append(line);
      }
      throw new IOException("the session's run has not succeeded:" + lines);
    } finally {
      limit.cancel(false);
    }
  }

  void end() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }
}
