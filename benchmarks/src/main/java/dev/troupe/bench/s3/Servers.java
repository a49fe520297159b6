package dev.troupe.bench.s3;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.Action;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Polling;
import dev.troupe.bench.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The processes of one turn, which end with it. */
public final class Servers implements AutoCloseable {
  static final int COUNT = 3;

  private static final Duration START_LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(250);

  final Path folder;
  final List<ProcessHandle> processes = new ArrayList<>();
  private final List<Runnable> endings = new CopyOnWriteArrayList<>();
  private final AtExit end;

  Servers(Path folder) throws IOException {
    this.folder = folder.toAbsolutePath();
    Folders.empty(folder);
    end = AtExit.of(() -> endings.forEach(Runnable::run));
  }

  static String version(String program, String option, String condaPackage)
      throws IOException, InterruptedException {
    Path path = Program.find(program, "conda-forge has it as " + condaPackage);
    String said = Program.run(List.of(path.toString(), option), START_LIMIT).out();
    return Stream.of(said.split("\\s+"))
        .filter(word -> word.contains("."))
        .findFirst()
        .orElse("unknown");
  }

  void atEnd(Runnable ending) {
    endings.add(ending);
  }

  /** Runs in a folder of this name, without the user's variables and files of settings. */
  void launch(String name, List<String> command, Map<String, String> environment)
      throws IOException {
    Path own = Files.createDirectories(folder.resolve(name));
    ProcessBuilder builder =
        Program.logging(command, folder.resolve(name + ".log")).directory(own.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder
        .environment()
        .putAll(Map.of("HOME", own.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
    builder.environment().putAll(environment);
    Process process = builder.start();
    atEnd(() -> process.destroyForcibly().onExit().join());
    processes.add(process.toHandle());
  }

  /** Repeats a request while the servers start. */
  void await(Action attempt) throws IOException, InterruptedException {
    new Polling(START_LIMIT, PAUSE).until("the servers do not start", processes, attempt);
  }

  @Override
  public void close() throws IOException {
    end.close();
  }
}
