package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;

/**
 * Runs jobs on local files in another JVM. That JVM prints {@code ready} when it has started, and
 * after each job. A request is three lines: the name of a {@link JobKind}, the input file and the
 * output folder. A {@link Question} has its tables, a colon and its SQL in place of the name. A
 * drawn work has its statements, with tabs between them, in place of the input.
 */
final class JvmRunner implements JobRunner {
  static final String READY = "ready";

  private final ProcessBuilder builder;
  private final Path folder;
  private Process process;
  private AtExit end;
  private BufferedReader answers;
  private Writer requests;
  private boolean fresh;
  private Path input;

  private JvmRunner(ProcessBuilder builder, Path folder) {
    this.builder = builder;
    this.folder = folder;
  }

  /**
   * Returns when the JVM is ready.
   *
   * @param arguments of {@code java}, with the main class and its own
   */
  static JvmRunner start(Path folder, long heapMegabytes, List<String> arguments)
      throws IOException {
    Folders.empty(folder);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xms" + heapMegabytes + "m", "-Xmx" + heapMegabytes + "m"));
    // Batch jobs want the collector with the highest throughput.
    command.addAll(List.of("-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError"));
    command.add("-Djava.io.tmpdir=" + folder);
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(log(folder).toFile());
    builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
    JvmRunner runner = new JvmRunner(builder, folder);
    runner.launch();
    return runner;
  }

  private void launch() throws IOException {
    Process started = builder.start();
    process = started;
    end = AtExit.of(() -> started.destroyForcibly().onExit().join());
    answers = started.inputReader(StandardCharsets.UTF_8);
    requests = started.outputWriter(StandardCharsets.UTF_8);
    fresh = true;
    try {
      awaitReady();
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private static Path log(Path folder) {
    return folder.resolve("log");
  }

  private void awaitReady() throws IOException {
    Future<?> limit = Program.endAfter(LIMIT, process::destroyForcibly);
    try {
      String last = "";
      for (String line = answers.readLine(); line != null; line = answers.readLine()) {
        if (line.equals(READY)) {
          return;
        }
        last = " after printing '" + line + "'";
      }
      throw new IOException("the JVM has ended" + last + "; see " + log(folder));
    } finally {
      limit.cancel(false);
    }
  }

  @Override
  public void put(Path file) {
    input = file;
  }

  @Override
  public void run(JobKind kind) throws IOException {
    request(kind.name(), output());
  }

  @Override
  public void ask(Question question) throws IOException {
    String tables = String.join(",", question.tables());
    request(tables + ":" + question.sql(), output().resolve(question.name()));
  }

  @Override
  public void restart() throws IOException {
    if (!fresh) {
      close();
      launch();
    }
  }

  @Override
  public List<ProcessHandle> resident() {
    return List.of(process.toHandle());
  }

  private void request(String job, Path output) throws IOException {
    send(job, input.toString(), output.toString());
  }

  /** Makes a request of a drawn work. */
  void request(String kind, List<String> parts) throws IOException {
    send(kind, String.join("\t", parts), "");
  }

  private void send(String job, String input, String output) throws IOException {
    fresh = false;
    requests.write(job + "\n" + input + "\n" + output + "\n");
    requests.flush();
    awaitReady();
  }

  @Override
  public Path output() {
    return folder.resolve("result");
  }

  @Override
  public List<ProcessHandle> servers() {
    return List.of();
  }

  @Override
  public void close() throws IOException {
    end.close();
  }
}
