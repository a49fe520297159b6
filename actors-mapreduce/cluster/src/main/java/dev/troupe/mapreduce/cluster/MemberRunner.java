package dev.troupe.mapreduce.cluster;

import com.typesafe.config.ConfigException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.WorkerSettings.ClassPathJobs;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.scratch.JobProcesses;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.child.ChildSettings;
import dev.troupe.mapreduce.task.child.ClassPath;
import dev.troupe.mapreduce.task.child.ProcessTaskRunner;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.mapreduce.task.limits.LimitStatus;
import dev.troupe.mapreduce.task.sandbox.SandboxSettings;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.mapreduce.worker.TaskLogFolder;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Runs each task where the settings allow it. Until the first one it has no thread. */
final class MemberRunner implements TaskRunner {
  private static final String NO_JARS =
      ", and this node has " + WorkerSettings.SECTION + "jar-jobs = off";

  private final WorkerSettings allowed;
  private final ChildSettings settings;
  private final ActorSystem<?> system;
  private final List<Path> classPath;
  private final Path folder;
  private final Duration keepWarm;
  private final TaskLogFolder logs;
  private final Sandboxes sandboxes;
  private final Containers containers;
  private volatile TaskRunner childJvms;
  private TaskRunner ownJvm;
  private boolean closed;

  MemberRunner(ActorSystem<?> system, WorkerSettings allowed, Path folder, TaskLogFolder logs) {
    this.allowed = allowed;
    this.settings = ChildSettings.of(system.settings().config());
    this.system = system;
    this.classPath =
        allowed.classPathJobs() == ClassPathJobs.CHILD_JVM ? classPath(system) : List.of();
    this.folder = folder;
    this.keepWarm = ChildSettings.keepWarm(system.settings().config());
    this.logs = logs;
    this.sandboxes =
        new Sandboxes(
            SandboxSettings.of(system.settings().config()),
            folder.getParent(),
            Users.get(system),
            system.dispatchers().lookup(DispatcherSelector.blocking()));
    this.containers = new Containers(LimitSettings.of(system.settings().config()), folder);
    ProcessTaskRunner.cleanUp(folder);
  }

  private static List<Path> classPath(ActorSystem<?> system) {
    if (ClassPath.placeOf(Job.class).isEmpty()) {
      throw new ConfigException.BadValue(
          WorkerSettings.CLASS_PATH_JOBS,
          "must be own-jvm, or the application unpacked: no child JVM can load "
              + Job.class.getProtectionDomain().getCodeSource());
    }
    return ClassPath.of(system.dynamicAccess().classLoader());
  }

  @Override
  public CompletionStage<MapResult> map(MapTask task, Consumer<TaskProgress> progress) {
    return run(task.id(), task.job(), task.jar().isPresent(), runner -> runner.map(task, progress));
  }

  @Override
  public CompletionStage<ReduceResult> reduce(ReduceTask task, Consumer<TaskProgress> progress) {
    return run(
        task.id(), task.job(), task.jar().isPresent(), runner -> runner.reduce(task, progress));
  }

  private synchronized <T> CompletionStage<T> run(
      AttemptId id, JobSpec job, boolean hasJar, Function<TaskRunner, CompletionStage<T>> task) {
    // A program is the submitter's code, as a jar is.
    boolean bringsCode = hasJar || StreamingJob.runsPrograms(job);
    if (closed) {
      return failed(Fault.Kind.STOPPED, "the node stops");
    } else if (bringsCode && !allowed.jarJobs()) {
      String what = hasJar ? "the job brings a jar" : "the job runs programs";
      return failed(Fault.Kind.BAD_JOB, what + NO_JARS);
    }
    if (PipelineStage.is(job)
        && !allowed.jarJobs()
        && allowed.classPathJobs() == ClassPathJobs.BUILT_IN) {
      return failed(Fault.Kind.BAD_JOB, "a pipeline brings its functions" + NO_JARS);
    }
    try {
      boolean here =
          !bringsCode
              && JobOwner.of(id.job()).isEmpty()
              && allowed.classPathJobs() == ClassPathJobs.OWN_JVM;
      return task.apply(here ? ownJvm() : childJvms());
    } catch (IOException e) {
      return failed(Fault.Kind.DISK, "no JVM can be started for the task: " + e);
    }
  }

  private static <T> CompletionStage<T> failed(Fault.Kind kind, String text) {
    return CompletableFuture.failedFuture(new TaskFailure(Fault.of(kind, text)));
  }

  private TaskRunner childJvms() throws IOException {
    if (childJvms == null) {
      childJvms =
          new ProcessTaskRunner(
              folder,
              settings,
              classPath,
              keepWarm,
              (attempt, own) -> logs.open(attempt),
              Optional.of(sandboxes),
              containers);
    }
    return childJvms;
  }

  private TaskRunner ownJvm() {
    if (ownJvm == null) {
      ownJvm = new ThreadRunner(system, settings);
    }
    return ownJvm;
  }

  @Override
  public boolean allowsShortCircuit() {
    return true;
  }

  @Override
  public JobProcesses processes() {
    return childJvms == null ? JobProcesses.NONE : childJvms.processes();
  }

  @Override
  public boolean isCold() {
    return allowed.classPathJobs() != ClassPathJobs.OWN_JVM
        && (childJvms == null || childJvms.isCold());
  }

  @Override
  public String whyNoSandbox() {
    return sandboxes.trouble();
  }

  LimitStatus limits() {
    return containers.status();
  }

  private List<TaskRunner> open() {
    return closed ? List.of() : Stream.of(childJvms, ownJvm).filter(Objects::nonNull).toList();
  }

  @Override
  public synchronized void stop(AttemptId attempt) {
    open().forEach(runner -> runner.stop(attempt));
  }

  @Override
  public synchronized void endJob(String job) {
    open().forEach(runner -> runner.endJob(job));
  }

  /** Blocks outside the lock, which the worker's actors take. */
  @Override
  public void close() {
    List<TaskRunner> ending;
    synchronized (this) {
      ending = open();
      closed = true;
    }
    ending.forEach(TaskRunner::close);
    containers.close();
  }
}
