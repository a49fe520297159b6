package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.scratch.JobProcesses;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.mapreduce.task.sandbox.UntrustedFiles;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each task in a child JVM, of which there are as many as attempts at the same time. A child
 * that has loaded a user's classes serves only that job, or the stages of that pipeline, until it
 * has unloaded them. It ends after a failure, after a task or job that leaves something behind,
 * after a while without a task, and with this process, however that ends. The programs that it has
 * started end with it.
 */
public final class ProcessTaskRunner implements TaskRunner {

  /** Where what an attempt prints is kept. */
  @FunctionalInterface
  public interface Logs {
    /** Opens the log of the attempt that has this folder. */
    OutputStream open(AttemptId attempt, Path folder) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(ProcessTaskRunner.class);

  private final ChildSettings settings;
  private final boolean classPathJobs;
  private final Logs logs;
  private final Children children;
  private final Optional<Sandboxes> sandboxes;
  private final Containers containers;
  private volatile boolean cold = true;
  private final Map<AttemptId, Attempt> attempts = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(new Daemons("troupe-task"));
  private final ScheduledExecutorService watch =
      new ScheduledThreadPoolExecutor(
          1, new Daemons("troupe-task-watch"), new ThreadPoolExecutor.DiscardPolicy());

  /** Null while there is neither an attempt nor a child. Belongs to the thread of the watch. */
  private ScheduledFuture<?> checks;

  /**
   * Makes a runner that keeps small files of its own in this folder.
   *
   * @param classPath jars and folders with the classes of jobs that bring no jar
   * @param keepWarm how long JVMs wait for the next job; zero if each job has its own
   * @param sandboxes without them it fails the tasks of users' jobs
   */
  public ProcessTaskRunner(
      Path folder,
      ChildSettings settings,
      List<Path> classPath,
      Duration keepWarm,
      Logs logs,
      Optional<Sandboxes> sandboxes,
      Containers containers)
      throws IOException {
    this.sandboxes = sandboxes;
    this.containers = containers;
    this.settings = settings;
    this.classPathJobs = !classPath.isEmpty();
    this.logs = logs;
    children =
        new Children(
            Files.createDirectories(folder.toAbsolutePath()),
            new ChildCommand(classPath),
            settings,
            keepWarm,
            threads,
            sandboxes,
            containers);
    containers.onShortage(children::endIdle);
  }

  /** Deletes what the children of a killed node have left in this folder, which no runner uses. */
  public static void cleanUp(Path folder) {
    try {
      for (Path file : Files.isDirectory(folder) ? Folders.list(folder) : List.<Path>of()) {
        if (file.getFileName().toString().matches("child-\\d+")) {
          Folders.delete(file);
        } else if (file.getFileName().toString().matches(ChildProcess.SANDBOX + "\\d+")) {
          UntrustedFiles.delete(file);
        }
      }
    } catch (IOException e) {
      LOG.warn("Files of a child JVM are left behind: {}", e.toString());
    }
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    ChildOrder order = order(Optional.of(task), Optional.empty());
    return start(task.id(), task.job(), task.folder(), order, progress, ChildAnswer::map);
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    ChildOrder order = order(Optional.empty(), Optional.of(task));
    return start(task.id(), task.job(), task.folder(), order, progress, ChildAnswer::reduce);
  }

  private ChildOrder order(Optional<MapTask> map, Optional<ReduceTask> reduce) {
    return new ChildOrder(map, reduce, Optional.empty(), settings.engine(), classPathJobs);
  }

  private <T> CompletionStage<T> start(
      AttemptId id,
      JobSpec job,
      Path folder,
      ChildOrder order,
      Consumer<TaskProgress> progress,
      Function<ChildAnswer, Optional<T>> result) {
    Attempt attempt = new Attempt(id, job, order, progress, System.nanoTime());
    attempts.put(id, attempt);
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      watch.execute(this::scheduleChecks);
      threads.execute(
          () -> {
            ChildAnswer answer = run(attempt, () -> logs.open(id, folder));
            attempts.remove(id);
            result
                .apply(answer)
                .ifPresentOrElse(done::complete, () -> done.completeExceptionally(failure(answer)));
          });
    } catch (RejectedExecutionException e) {
      attempts.remove(id);
      done.completeExceptionally(new TaskFailure(Fault.of(Fault.Kind.STOPPED, "closed"), e));
    }
    return done;
  }

  private static TaskFailure failure(ChildAnswer answer) {
    return new TaskFailure(
        answer
            .fault()
            .orElseGet(() -> Fault.of(Fault.Kind.PROTOCOL, "the answer is of another task")));
  }

  /** Runs the attempt, and waits for its end. */
  private ChildAnswer run(Attempt attempt, AttemptOutput.Log log) {
    ChildAnswer answer = run(attempt, log, false);
    return answer.equals(ChildAnswer.NEEDS_NEW_JVM) ? run(attempt, log, true) : answer;
  }

  private ChildAnswer run(Attempt attempt, AttemptOutput.Log log, boolean inNewJvm) {
    String job = attempt.id().job();
    Optional<String> pipeline = attempt.order().pipeline();
    Optional<String> owner = children.owner(attempt.order().owner(), attempt.order().isBuiltIn());
    Optional<String> user = JobOwner.of(job);
    boolean network =
        user.flatMap(name -> sandboxes.map(it -> it.allowsNetwork(name))).orElse(false);
    if (network && sandboxes.get().isNetworkUnsafe()) {
      return ChildAnswer.of(
          Fault.of(
              Fault.Kind.BAD_JOB,
              "without TLS between the nodes, the right network would make an administrator of its user; set troupe.node.tls, or take that right away"));
    }
    int heap = containers.heapFor(attempt.job().heapMegabytes());
    ChildProcess child;
    try {
      ChildDemand demand = new ChildDemand(heap, user, network);
      child = inNewJvm ? children.takeNew(demand) : children.take(owner, demand);
    } catch (IOException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.DISK, "no JVM can be started for the task: " + e));
    }
    children.assign(child, job, pipeline);
    child.container().begin(user.orElse(job));
    AttemptOutput output = child.printTo(log, settings.logBytes());
    ChildAnswer answer = runIn(child, attempt, output);
    output.finish();
    Fault verdict = attempt.finish();
    Optional<Fault> own = Optional.ofNullable(answer).flatMap(ChildAnswer::fault);
    Optional<Fault> overLimit = child.container().end(own);
    if (verdict != null) {
      answer = ChildAnswer.of(verdict);
    } else if (overLimit.isPresent()) {
      answer = ChildAnswer.of(overLimit.get());
    } else if (heap < attempt.job().heapMegabytes()
        && own.filter(fault -> fault.kind() == Fault.Kind.OUT_OF_MEMORY).isPresent()) {
      answer = ChildAnswer.of(containers.heapCut(attempt.job().heapMegabytes()));
    } else if (output.isTooMuch()) {
      String text = "the task prints more than troupe.mapreduce.task.log-limit allows";
      answer =
          ChildAnswer.of(
              new Fault(Fault.Kind.TOO_MUCH_OUTPUT, text, "", child.status().record(), -1));
    }
    // After a failure the job's classes may be in any state.
    boolean hasResult = answer.map().isPresent() || answer.reduce().isPresent();
    boolean keep = hasResult && !attempt.wasAskedToEnd() && child.isClean();
    children.giveBack(owner, child, keep);
    return answer;
  }

  /** Null if the attempt was ended before it began. */
  private static ChildAnswer runIn(ChildProcess child, Attempt attempt, AttemptOutput output) {
    try {
      return attempt.runIn(child) ? child.run(attempt.order()) : null;
    } catch (Frames.BreachException e) {
      String text = "the job's JVM breaks the protocol: " + e.getMessage();
      return ChildAnswer.of(ChildEnd.fault(Fault.Kind.PROTOCOL, text, child, output));
    } catch (IOException e) {
      int code = child.end();
      output.finish();
      return ChildAnswer.of(ChildEnd.fault(child, code, output));
    } catch (RuntimeException e) {
      return ChildAnswer.of(Fault.of(Fault.Kind.PROTOCOL, "the task cannot be sent: " + e));
    }
  }

  /** Starts or ends the checks, after the attempts or the children have changed. */
  private void scheduleChecks() {
    boolean needed = !attempts.isEmpty() || !children.isEmpty();
    cold = !needed;
    if (needed && checks == null) {
      long interval = settings.checkInterval().toMillis();
      checks = watch.scheduleWithFixedDelay(this::check, interval, interval, TimeUnit.MILLISECONDS);
    } else if (!needed && checks != null) {
      checks.cancel(false);
      checks = null;
    }
  }

  private void check() {
    long now = System.nanoTime();
    try {
      attempts.values().forEach(attempt -> attempt.check(now));
      children.endExpired(now);
      scheduleChecks();
    } catch (RuntimeException e) {
      // Whatever it was, the other attempts are looked after the next time.
      LOG.warn("Child JVMs could not be looked after", e);
    }
  }

  @Override
  public void stop(AttemptId id) {
    Attempt attempt = attempts.get(id);
    if (attempt != null) {
      threads.execute(() -> stop(attempt));
    }
  }

  private static void stop(Attempt attempt) {
    attempt.end(Fault.of(Fault.Kind.STOPPED, attempt.id() + " was stopped"));
  }

  @Override
  public JobProcesses processes() {
    return children;
  }

  @Override
  public boolean isCold() {
    return cold;
  }

  @Override
  public void endJob(String job) {
    threads.execute(
        () -> {
          children.endJob(job);
          watch.execute(this::scheduleChecks);
        });
  }

  @Override
  public void close() {
    watch.shutdown();
    threads.shutdown();
    attempts.values().forEach(ProcessTaskRunner::stop);
    children.close();
  }
}
