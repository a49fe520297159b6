package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.MapRun;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceRun;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskStatus;
import dev.troupe.mapreduce.task.reuse.JvmState;
import dev.troupe.mapreduce.task.reuse.LoadedJob;
import dev.troupe.mapreduce.task.reuse.Remains;
import dev.troupe.mapreduce.task.reuse.SystemClassPath;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A child JVM: runs one task after the other, and ends when its socket does. */
final class ChildMain {

  private static final int FAILED = 1;

  private final BlockingQueue<ChildOrder> orders = new LinkedBlockingQueue<>();
  private final SocketChannel node;
  private final Frames.Writer<ChildAnswer> answers;
  private final TaskStatus status;
  private String owner;

  /** Null while no job is loaded. */
  private volatile LoadedJob loaded;

  private ChildMain(SocketChannel node, TaskStatus status) {
    this.node = node;
    this.answers = new Frames.Writer<>(node, ChildAnswer.class);
    this.status = status;
  }

  /**
   * Takes the node's socket, the status file, whether to warm up, and further class path entries.
   */
  public static void main(String[] arguments) throws Exception {
    Arrays.stream(arguments).skip(3).map(Path::of).forEach(SystemClassPath::add);
    // Without a buffer, so that the log is whole also when the JVM is killed.
    PrintStream log =
        new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8) {
          @Override
          public void close() {
            // The job's next task prints too.
          }
        };
    System.setOut(log);
    System.setErr(log);
    SocketChannel node = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]));
    new ChildMain(node, ChildProcess.map(Path.of(arguments[1])))
        .run(Boolean.parseBoolean(arguments[2]));
  }

  private void run(boolean warmUp) throws Exception {
    Thread listener = new Thread(this::listen, "troupe-orders");
    listener.setDaemon(true);
    listener.start();
    SystemClassPath.listen();
    if (warmUp) {
      warmUp();
    }
    try {
      JvmState first = JvmState.now();
      while (true) {
        ChildOrder order = orders.take();
        answers.write(
            order.isUnload() ? ChildAnswer.unloaded(unload().find(first)) : run(order, first));
      }
    } catch (ExecutionException e) {
      e.getCause().printStackTrace();
      Runtime.getRuntime().halt(FAILED);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(FAILED); // a thread of the job must not keep this JVM alive
    }
  }

  private static void warmUp() {
    try {
      WarmUp.run();
    } catch (IOException | TaskFailure e) {
      // The disk may be full, which the first task reports.
    }
    System.gc();
  }

  /** Another job comes without an order to unload only after a built-in one. */
  private ChildAnswer run(ChildOrder order, JvmState state)
      throws InterruptedException, ExecutionException, IOException {
    if (!order.owner().equals(owner)) {
      unload();
      state.beforeJob();
      loaded = LoadedJob.of(order.jar(), order.classPathJobs()).orElse(null);
      if (loaded == null) {
        return ChildAnswer.NEEDS_NEW_JVM;
      }
      owner = order.owner();
    }
    return loaded.run(() -> answer(order));
  }

  /** In a method of its own, so that no frame holds the job afterwards. */
  private Remains unload() throws InterruptedException, IOException {
    LoadedJob ended = loaded;
    loaded = null;
    owner = null;
    return ended == null ? Remains.NONE : ended.unload();
  }

  private ChildAnswer answer(ChildOrder order) {
    try {
      if (order.map().isPresent()) {
        MapTask task = order.map().get();
        JobClasses classes = loaded.classes(task.id().job(), task.job());
        return ChildAnswer.of(MapRun.run(task, classes, order.settings(), status));
      }
      ReduceTask task = order.reduce().orElseThrow();
      JobClasses classes = loaded.classes(task.id().job(), task.job());
      return ChildAnswer.of(ReduceRun.run(task, classes, order.settings(), status));
    } catch (TaskFailure e) {
      return ChildAnswer.of(e.fault());
    } catch (InvalidJobException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.BAD_JOB, e.getMessage()));
    }
  }

  /** Reads orders, also while a task runs: so the end of the node is seen at once. */
  private void listen() {
    try {
      Frames.Reader<ChildOrder> reader = new Frames.Reader<>(node, ChildOrder.class);
      while (true) {
        ChildOrder order = reader.read();
        order.giveUp().ifPresent(this::endForTime);
        orders.add(order);
      }
    } catch (IOException e) {
      // Whoever has started this JVM is gone, or done with it: nothing that runs here matters.
      halt(0);
    }
  }

  /** Tells where the task is, which its author wants to know, and ends it. */
  private void endForTime(String text) {
    String trace =
        Stream.ofNullable(loaded)
            .flatMap(job -> Stream.of(job.stackTrace()))
            .map(frame -> "\tat " + frame)
            .collect(Collectors.joining("\n", "it was here:\n", ""));
    try {
      answers.write(
          ChildAnswer.of(new Fault(Fault.Kind.TIME_OUT, text, trace, status.record(), -1)));
    } catch (IOException e) {
      // There is nobody left to tell.
    }
    halt(FAILED);
  }

  /** Without a process group nobody could find its programs afterwards. */
  private static void halt(int code) {
    try {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    } finally {
      Runtime.getRuntime().halt(code);
    }
  }
}
