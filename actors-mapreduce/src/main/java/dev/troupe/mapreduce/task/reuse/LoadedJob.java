package dev.troupe.mapreduce.task.reuse;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobClassLoader;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.version.CodeVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The class loader and the thread of one job or pipeline. The thread is the job's own, so that its
 * thread-local variables end with the job.
 */
public final class LoadedJob {

  private final ClassLoader loader;

  /** The executor for a single thread has a finalizer, which would hold the job a while longer. */
  private final ExecutorService tasks = Executors.newFixedThreadPool(1, this::newThread);

  private volatile Thread thread;
  private String job;
  private JobClasses classes;

  private LoadedJob(ClassLoader loader) {
    this.loader = loader;
  }

  /**
   * Loads the job that has this jar, or none. Empty if the job needs a new JVM.
   *
   * @param onClassPath whether a job without a jar sees the JVM's whole class path
   */
  public static Optional<LoadedJob> of(Optional<Path> jar, boolean onClassPath) {
    if (jar.isEmpty() && onClassPath) {
      return Optional.of(new LoadedJob(LoadedJob.class.getClassLoader()));
    }
    JobClassLoader loader = JobClassLoader.of(jar);
    if (SystemClassPath.isTooLateFor(loader)) {
      return Optional.empty();
    }
    jar.ifPresent(file -> SystemClassPath.offer(file, loader));
    return Optional.of(new LoadedJob(loader));
  }

  private Thread newThread(Runnable work) {
    thread = new Thread(work, "main");
    thread.setContextClassLoader(loader);
    return thread;
  }

  /** Runs a task on the job's thread, and waits for it. */
  public <T> T run(Callable<T> task) throws InterruptedException, ExecutionException {
    return tasks.submit(task).get();
  }

  /** The classes of the job, or of this stage of the pipeline. For the job's thread. */
  public JobClasses classes(String id, JobSpec spec) {
    if (!id.equals(job)) {
      Thread.currentThread().setContextClassLoader(loader);
      CodeVersion.check(spec, loader);
      classes = new JobClasses(spec, loader);
      job = id;
    }
    return classes;
  }

  /** Where its task is. */
  public StackTraceElement[] stackTrace() {
    return thread == null ? new StackTraceElement[0] : thread.getStackTrace();
  }

  /** Ends its thread and closes its jars. The caller must then let go of this object. */
  public Remains unload() throws InterruptedException, IOException {
    tasks.shutdown();
    if (thread != null) {
      thread.join();
    }
    if (!(loader instanceof JobClassLoader own)) {
      return new Remains(Optional.of("its classes on the class path"), null);
    }
    Optional<String> found = SystemClassPath.withdraw().or(() -> ClassRules.trace(own));
    own.close();
    return new Remains(found, own);
  }
}
