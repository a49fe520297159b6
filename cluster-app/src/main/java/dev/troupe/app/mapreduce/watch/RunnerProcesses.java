package dev.troupe.app.mapreduce.watch;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.OwnThread;
import dev.troupe.app.mapreduce.watch.Runner.Answer;
import dev.troupe.app.mapreduce.watch.Runner.Order;
import dev.troupe.mapreduce.task.child.ChildSocket;
import dev.troupe.mapreduce.task.child.Frames;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A session's {@link Runner}s, of which only the latest gets orders. None outlives it. */
final class RunnerProcesses implements AutoCloseable {

  /** Longer than a command takes to end its job at Ctrl-C. */
  private static final long END_SECONDS = 15;

  /** Its queue has at most one answer, and then an empty one for the runner's end. */
  private record Link(
      Process process,
      ChildSocket socket,
      CompletableFuture<Frames.Writer<Order>> orders,
      BlockingQueue<Optional<Answer>> answers) {}

  private final List<String> arguments;
  private final List<Process> alive = new ArrayList<>();
  private Link latest;
  private boolean ended;
  private boolean closed;

  RunnerProcesses(List<String> arguments) {
    this.arguments = arguments;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "troupe-session-end"));
  }

  /** Replaces the runner, and waits neither for the old one's end nor for the new one's start. */
  synchronized void startNext() throws IOException, InterruptedException {
    while (closed) {
      wait(); // for the JVM to halt, as Ctrl-C has come
    }
    alive.removeIf(process -> !process.isAlive());
    if (latest != null) {
      end(latest.process);
    }
    ChildSocket socket = ChildSocket.open(Path.of(System.getProperty("java.io.tmpdir")));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-D" + Runner.SOCKET + "=" + socket.path());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.troupe.app.Main"));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).inheritIO().start();
    alive.add(process);
    var unused = process.onExit().thenRun(socket::close);
    Link link = new Link(process, socket, new CompletableFuture<>(), new ArrayBlockingQueue<>(2));
    OwnThread.execute(() -> listen(link));
    latest = link;
    ended = false;
  }

  private static void listen(Link link) {
    try (SocketChannel channel = link.socket.accept()) {
      link.orders.complete(new Frames.Writer<>(channel, Order.class));
      var answers = new Frames.Reader<>(channel, Answer.class);
      while (true) {
        link.answers.add(Optional.of(answers.read()));
      }
    } catch (IOException gone) {
      link.orders.completeExceptionally(gone);
      link.answers.add(Optional.empty());
    }
  }

  void send(Order order) {
    try {
      orders().write(order);
    } catch (IOException gone) {
      // The next poll finds that.
    }
  }

  private Frames.Writer<Order> orders() {
    try {
      return latest.orders.join();
    } catch (CompletionException e) {
      throw CommandFailure.failed("the JVM for the runs has ended at its start", e);
    }
  }

  /** Empty if no answer has come in this time, or if the runner {@link #hasEnded}. */
  Optional<Answer> poll(long millis) throws InterruptedException {
    Optional<Optional<Answer>> news =
        Optional.ofNullable(latest.answers.poll(millis, TimeUnit.MILLISECONDS));
    ended |= news.filter(Optional::isEmpty).isPresent();
    return news.flatMap(answer -> answer);
  }

  boolean hasEnded() {
    return ended;
  }

  /** Throws for a runner that has never begun, since the next one would do no better. */
  int exitStatus() throws InterruptedException {
    var unused = orders();
    return latest.process.waitFor();
  }

  /** The signal runs the hooks by which a command ends its job and deletes its files. */
  private static void end(Process process) {
    process.destroy();
    CompletableFuture.delayedExecutor(END_SECONDS, TimeUnit.SECONDS)
        .execute(process::destroyForcibly);
  }

  @Override
  public synchronized void close() {
    closed = true;
    alive.forEach(RunnerProcesses::end);
    alive.forEach(process -> process.onExit().join());
    if (latest != null) {
      latest.socket.close();
    }
  }
}
