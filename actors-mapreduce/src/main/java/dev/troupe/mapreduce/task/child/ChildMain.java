package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobClassLoader;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.MapRun;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceRun;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskStatus;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;

/** A child JVM: runs one task after the other, and ends when its socket does. */
final class ChildMain {

  private static final int FAILED = 1;

  private final Thread worker = Thread.currentThread();
  private final BlockingQueue<ChildOrder> orders = new LinkedBlockingQueue<>();
  private final SocketChannel node;
  private final Frames.Writer<ChildAnswer> answers;
  private final TaskStatus status;
  private String loadedJob;
  private Optional<String> loadedPipeline = Optional.empty();
  private ClassLoader loader;
  private JobClasses classes;

  private ChildMain(SocketChannel node, TaskStatus status) {
    this.node = node;
    this.answers = new Frames.Writer<>(node, ChildAnswer.class);
    this.status = status;
  }

  /**
   * Takes the node's socket, the status file, whether to warm up, and further class path entries.
   */
  public static void main(String[] arguments) throws Exception {
    Arrays.stream(arguments).skip(3).map(Path::of).forEach(ChildMain::addToClassPath);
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
    if (warmUp) {
      warmUp();
    }
    try {
      while (true) {
        ChildOrder order = orders.take();
        if (order.isTraining()) {
          train(order);
          continue;
        }
        ChildAnswer answer = answer(order);
        var unused = Thread.interrupted(); // the flag of a task would close the socket
        answers.write(answer);
      }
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

  private void train(ChildOrder order) {
    JitTraining.touchHeap(order.settings());
    try {
      switch (order.work()) {
        case TEXT -> JitTraining.run(orders::isEmpty);
        case TABLES -> TableTraining.run(orders::isEmpty);
        case PIPELINE -> PipelineTraining.run(orders::isEmpty);
      }
    } catch (IOException | TaskFailure | InvalidJobException e) {
      // As in the warm-up; or the application has no Parquet.
    }
    if (orders.isEmpty()) {
      System.gc();
    }
  }

  private ChildAnswer answer(ChildOrder order) {
    try {
      if (order.map().isPresent()) {
        MapTask task = order.map().get();
        return ChildAnswer.of(
            MapRun.run(task, classes(order, task.id(), task.job()), order.settings(), status));
      }
      ReduceTask task = order.reduce().orElseThrow();
      return ChildAnswer.of(
          ReduceRun.run(task, classes(order, task.id(), task.job()), order.settings(), status));
    } catch (TaskFailure e) {
      return ChildAnswer.of(e.fault());
    } catch (InvalidJobException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.BAD_JOB, e.getMessage()));
    }
  }

  /** Another job comes only after built-in ones, or as a pipeline's next stage. */
  private JobClasses classes(ChildOrder order, AttemptId id, JobSpec job) {
    if (!id.job().equals(loadedJob)) {
      if (order.pipeline().isEmpty() || !order.pipeline().equals(loadedPipeline)) {
        loader = newLoader(order);
        loadedPipeline = order.pipeline();
      }
      worker.setContextClassLoader(loader);
      classes = new JobClasses(job, loader);
      loadedJob = id.job();
    }
    return classes;
  }

  private static ClassLoader newLoader(ChildOrder order) {
    Optional<Path> jar = order.jar();
    jar.ifPresent(ChildMain::addToClassPath);
    return jar.isEmpty() && order.classPathJobs()
        ? ChildMain.class.getClassLoader()
        : JobClassLoader.of(jar);
  }

  /**
   * A job may look for its files with {@code ClassLoader.getSystemResource}. The method is the one
   * that {@code Instrumentation.appendToSystemClassLoaderSearch} demands of a system class loader.
   */
  private static void addToClassPath(Path entry) {
    ClassLoader system = ClassLoader.getSystemClassLoader();
    try {
      Method append =
          system.getClass().getDeclaredMethod("appendToClassPathForInstrumentation", String.class);
      append.setAccessible(true);
      append.invoke(system, entry.toString());
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      System.err.println("The system class loader does not see " + entry + ": " + e);
    }
    String before = System.getProperty("java.class.path");
    System.setProperty("java.class.path", entry + File.pathSeparator + before);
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
        Arrays.stream(worker.getStackTrace())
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
