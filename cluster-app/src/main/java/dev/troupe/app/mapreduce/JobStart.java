package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.cluster.CommandEntry;
import dev.troupe.mapreduce.cluster.JobAttachments;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.cluster.KeyedWork;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes a job, brings its jars and side files into GFS, and has it run. */
public final class JobStart {

  private final JobClient client;

  /** Starts jobs of this cluster. */
  public JobStart(MapReduceConnection connection) {
    this(JobClient.of(connection));
  }

  /** The same. */
  public JobStart(JobClient client) {
    this.client = client;
  }

  /**
   * Starts one.
   *
   * @param job its class, which implements {@link dev.troupe.mapreduce.api.Job}
   * @param jar has the class; none for the jobs that Troupe brings
   * @param inputs paths and patterns in GFS
   * @param parameters what {@code -D} sets
   */
  public JobStatus run(
      String job,
      Optional<Path> jar,
      List<String> inputs,
      String output,
      Map<String, String> parameters)
      throws IOException {
    List<String> paths = Stream.concat(inputs.stream(), Stream.of(output)).toList();
    JobRequest request = new JobRequest(job, jar.stream().toList(), paths);
    try (JobLoader loader = JobLoader.of(request.jars())) {
      return submit(request, loader, Map.of(), parameters);
    }
  }

  /**
   * Starts a job, or a chain that the cluster drives. With {@code job.key} it may return earlier
   * work instead.
   *
   * @param loader has the request's jars
   * @param sideFiles local files, by their names
   */
  public JobStatus submit(
      JobRequest request,
      JobLoader loader,
      Map<String, Path> sideFiles,
      Map<String, String> parameters) {
    return submit(request, loader, sideFiles, parameters, job -> {});
  }

  /** The same, and tells the job's id before the cluster hears of it. */
  public JobStatus submit(
      JobRequest request,
      JobLoader loader,
      Map<String, Path> sideFiles,
      Map<String, String> parameters,
      Consumer<String> named) {
    try {
      JobSubmission submission = submission(request, loader, sideFiles);
      KeyedWork work =
          KeyedWork.of(
              request.job(),
              request.inputs(),
              request.output(),
              parameters,
              submission.attachments());
      Optional<JobStatus> joined = work.join(submission.registry(), submission.owner());
      if (joined.isPresent()) {
        return joined.get();
      }
      Optional<Chain> chain = loader.chain(request.job());
      JobSubmission.Prepared job =
          chain.isPresent()
              ? submission.prepare(
                  chain.get().getClass(), request.inputs(), request.output(), work.parameters())
              : submission.prepare(
                  loader.job(request.job()), request.inputs(), request.output(), work.parameters());
      named.accept(job.id());
      return client.submit(job.id(), job.spec());
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  /** The parameters of a command that waits for its run, and then calls {@link #confirm}. */
  public Map<String, String> unconfirmed(
      JobRequest request, Map<String, Path> sideFiles, Map<String, String> parameters) {
    if (WriteMode.of(parameters) != WriteMode.APPEND) {
      return parameters;
    }
    String work = KeyedWork.code(request.job(), new JobAttachments(request.jars(), sideFiles));
    try {
      return Unconfirmed.marked(new JobClientFiles(client), work, request.inputs(), parameters);
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  /** The user has been told of the run's success, so the same command will append again. */
  public void confirm(JobStatus done, Map<String, String> parameters) {
    GfsConnection.await(
        Unconfirmed.confirm(new JobClientFiles(client), done.outputFolder(), parameters));
  }

  /** GFS with the rights of the command's user. */
  public JobFiles files() {
    return new JobClientFiles(client);
  }

  /**
   * A new name for a folder in which the command may prepare a commit. It is swept if the command
   * dies.
   */
  public String newFolder(String name) {
    return ChainJob.folder(JobPreparation.newId(client.owner(), name));
  }

  /** Makes a change of a table that needs no job, and lists it among the jobs. */
  public <T> T change(String name, String table, Supplier<T> change) throws InterruptedException {
    AtomicReference<T> result = new AtomicReference<>();
    TaskCount none = new TaskCount(0, 0, 0, 1);
    CommandEntry.Work work =
        entry -> {
          entry.commit();
          result.set(change.get());
          return new JobStatus(
              name, name, table, JobPhase.DONE, none, none, 0, 0, new TreeMap<>(), "", 0, 0);
        };
    try {
      JobStatus end =
          new CommandEntry(client.calls(), client.owner(), name, List.of(table), table)
              .during(work);
      if (result.get() == null) {
        throw CommandFailure.failed(end.job() + " has failed: " + end.error());
      }
      return result.get();
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  /** Runs a chain to its end, and tells how its last step has ended. */
  public JobStatus run(
      Chain chain,
      JobRequest request,
      JobLoader loader,
      Map<String, Path> sideFiles,
      Map<String, String> parameters,
      JobSubmission.Watch watch)
      throws InterruptedException {
    // The registry sees only the steps, which write to the chain's own folder.
    client.requireWritable(request.output());
    try {
      return submission(request, loader, sideFiles)
          .run(chain, request.inputs(), request.output(), parameters, watch);
    } catch (CompletionException e) {
      throw unwrapped(e);
    }
  }

  private JobSubmission submission(
      JobRequest request, JobLoader loader, Map<String, Path> sideFiles) {
    return new JobSubmission(
        new JobClientFiles(client),
        client.calls(),
        loader,
        new JobAttachments(request.jars(), sideFiles),
        client.owner());
  }

  private static RuntimeException unwrapped(CompletionException failure) {
    return failure.getCause() instanceof TaskFailure task
        ? failed(task)
        : GfsConnection.unwrapped(failure);
  }

  /** A task has failed in this process. */
  public static CommandFailure failed(TaskFailure task) {
    return CommandFailure.failed(
        (task.getMessage() + "\n" + task.fault().trace()).stripTrailing(), task);
  }
}
