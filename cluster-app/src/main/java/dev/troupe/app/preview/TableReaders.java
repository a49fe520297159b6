package dev.troupe.app.preview;

import dev.troupe.app.preview.ReaderProtocol.Answer;
import dev.troupe.app.preview.ReaderProtocol.Kind;
import dev.troupe.app.preview.ReaderProtocol.Order;
import dev.troupe.app.preview.ReaderProtocol.Request;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.storage.GfsTree;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.child.Frames;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The JVMs that read tables for a node's page. Each serves one request; see {@link ReaderMain}. */
final class TableReaders implements AutoCloseable {
  private static final int AT_ONCE = 2;
  private static final int MAX_WAITING = 8;
  private static final int HEAP_MEGABYTES = 256;

  /** The status with which -XX:+ExitOnOutOfMemoryError ends a JVM. */
  private static final int OUT_OF_MEMORY = 3;

  private static final List<String> OPTIONS =
      List.of(
          "-Xmx" + HEAP_MEGABYTES + "m",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-Xshare:auto",
          "-Xlog:disable", // the standard output carries the messages
          "-XX:+DisplayVMOutputToStderr",
          "--enable-native-access=ALL-UNNAMED",
          "-Duser.timezone=UTC");

  /**
   * What has come of reading a table.
   *
   * @param text the page's JSON, or why there is none
   */
  record Outcome(boolean shown, String text) {}

  private final Duration limit;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          AT_ONCE,
          AT_ONCE,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          new Daemons("troupe-table-reader"));

  /** The limit includes the wait for a turn. */
  TableReaders(Duration limit) {
    this.limit = limit;
    threads.allowCoreThreadTimeOut(true);
  }

  /** The reader gets only what this client may read. The stage never fails. */
  CompletionStage<Outcome> read(Gfs gfs, Order order) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    try {
      threads.execute(() -> run(gfs, order, outcome));
    } catch (RejectedExecutionException e) {
      outcome.complete(new Outcome(false, "too many tables are being read; try again soon"));
    }
    String late = "they were not read within %s s; troupe gfs head has no such limit";
    return outcome.completeOnTimeout(
        new Outcome(false, late.formatted(limit.toSeconds())),
        limit.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private void run(Gfs gfs, Order order, CompletableFuture<Outcome> outcome) {
    if (outcome.isDone()) {
      return;
    }
    // Some codecs unpack a library, which a JVM that is killed would leave behind.
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-reader-")) {
      Process reader = command(folder.path()).start();
      var unused = outcome.thenRun(() -> reader.toHandle().destroyForcibly());
      try {
        outcome.complete(serve(reader, gfs, order, outcome));
      } finally {
        reader.destroyForcibly().onExit().join();
      }
    } catch (IOException | RuntimeException e) {
      outcome.complete(new Outcome(false, "the reader of tables has failed: " + e));
    } catch (InterruptedException e) {
      outcome.complete(new Outcome(false, "the node stops"));
    }
  }

  private ProcessBuilder command(Path temporary) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(OPTIONS);
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:SharedArchiveFile="))
        .forEach(command::add);
    command.add("-Djava.io.tmpdir=" + temporary);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(ReaderMain.class.getName(), String.valueOf(limit.toSeconds() + 1)));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*|SYSTEMROOT"));
    return builder.redirectError(ProcessBuilder.Redirect.DISCARD);
  }

  private static Outcome serve(Process reader, Gfs gfs, Order order, CompletableFuture<?> end)
      throws InterruptedException {
    var out = Channels.newChannel(reader.getOutputStream());
    var answers = new Frames.Writer<>(out, Answer.class);
    var requests = new Frames.Reader<>(Channels.newChannel(reader.getInputStream()), Request.class);
    try {
      new Frames.Writer<>(out, Order.class).write(order);
      while (true) {
        reader.getOutputStream().flush();
        Request request = requests.read();
        if (request.kind() == Kind.SHOW || request.kind() == Kind.FAIL) {
          return new Outcome(request.kind() == Kind.SHOW, request.text());
        }
        answers.write(await(answer(gfs, request), end));
      }
    } catch (IOException ended) {
      boolean full = reader.waitFor(5, TimeUnit.SECONDS) && reader.exitValue() == OUT_OF_MEMORY;
      return new Outcome(
          false,
          full
              ? "they need more than %s MB of memory, or a file is damaged"
                  .formatted(HEAP_MEGABYTES)
              : "the reader of tables has ended without them");
    }
  }

  private static CompletionStage<Answer> answer(Gfs gfs, Request request) {
    String path = request.text();
    return switch (request.kind()) {
      case STAT -> new GfsTree(gfs).stat(path).thenApply(it -> Answer.of(it.stream().toList()));
      case LIST ->
          gfs.list(path, request.after(), ReaderProtocol.PAGE)
              .thenApply(all -> Answer.of(all.stream().map(GfsTree::entry).toList()));
      default ->
          gfs.stat(path)
              .thenCompose(
                  file -> gfs.readAt(same(file, request), request.offset(), request.length()))
              .thenApply(bytes -> new Answer("", List.of(), bytes.toArray()));
    };
  }

  private static FileStatus same(FileStatus file, Request request) {
    if (request.fileId() != 0 && file.fileId() != request.fileId()) {
      throw new IllegalStateException(file.path() + " was replaced while it was read");
    }
    return file;
  }

  /** GFS waits longer for a master than the page does, so the request's end ends the wait. */
  private static Answer await(CompletionStage<Answer> stage, CompletableFuture<?> end)
      throws IOException, InterruptedException {
    CompletableFuture<Answer> answer = stage.toCompletableFuture();
    try {
      CompletableFuture.anyOf(answer, end).get();
      if (!answer.isDone()) {
        throw new IOException("the time is over");
      }
      return answer.get();
    } catch (ExecutionException e) {
      String why = Objects.requireNonNullElse(e.getCause().getMessage(), e.getCause().toString());
      return new Answer(why, List.of(), new byte[0]);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
