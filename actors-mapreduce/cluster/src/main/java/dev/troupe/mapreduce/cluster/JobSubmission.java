package dev.troupe.mapreduce.cluster;

import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobPaths;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.cluster.driver.DriverTask;
import dev.troupe.mapreduce.commit.ChainOutput;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.leftover.FolderLease;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * Takes a job or a chain from its classes to the cluster. All methods block. What the cluster
 * refuses, and a {@link TaskFailure} of the key sample, come as the cause of a {@link
 * CompletionException}.
 */
@InternalApi
public record JobSubmission(
    JobFiles files,
    Registry registry,
    JobLoader loader,
    JobAttachments attachments,
    Optional<String> owner) {

  private static final long CLEAN_UP_SECONDS = 10;

  /** For an administrator. */
  public JobSubmission(
      JobFiles files, Registry registry, JobLoader loader, JobAttachments attachments) {
    this(files, registry, loader, attachments, Optional.empty());
  }

  /** Waits for a job of a chain. */
  public interface Watch {
    JobStatus untilEnd(JobStatus begun) throws InterruptedException;
  }

  /** The calls of {@link MapReduceClient} that a chain needs, however they reach the cluster. */
  public interface Registry {
    CompletionStage<JobStatus> submit(String job, JobSpec spec);

    CompletionStage<JobStatus> kill(String job);

    CompletionStage<JobStatus> whenEnded(String job);
  }

  /** A job that can be submitted under this id. */
  public record Prepared(String id, JobSpec spec) {}

  /**
   * Describes a job, and brings its attachments into GFS.
   *
   * @param adjust may change the job once it is described
   */
  public Prepared prepare(
      Job job,
      List<String> inputs,
      String output,
      Map<String, String> parameters,
      UnaryOperator<JobSpec> adjust) {
    String id = JobPreparation.newId(owner, job.getClass().getName());
    String folder = JobPaths.folder(id);
    JobSpec spec = adjust.apply(describe(job, inputs, output, parameters, folder));
    return new Prepared(id, uploaded(folder, spec, this::withBounds));
  }

  /** Describes a chain that the cluster is to run, and brings its attachments into GFS. */
  public Prepared prepare(
      Class<? extends Chain> chain,
      List<String> inputs,
      String output,
      Map<String, String> parameters) {
    if (!output.startsWith("/")) {
      throw new InvalidJobException("the output must be the path of a folder, not " + output);
    }
    String id = JobPreparation.newId(owner, chain.getName());
    String folder = ChainJob.folder(id);
    JobSpec spec =
        DriverTask.describeChain(
            chain,
            inputs,
            output,
            attachments.parameters(folder, parameters),
            attachments.jar(folder));
    loader.warnOfChain(spec);
    return new Prepared(id, uploaded(folder, spec, UnaryOperator.identity()));
  }

  private JobSpec uploaded(String folder, JobSpec spec, UnaryOperator<JobSpec> then) {
    if (attachments.equals(JobAttachments.NONE)) {
      return then.apply(spec);
    }
    FolderLease lease = FolderLease.hold(files, folder, FolderLease.RENEWAL);
    try (lease) {
      chargeTo(spec.outputFolder(), folder);
      attachments.upload(files, folder);
      return then.apply(spec);
    } catch (RuntimeException e) {
      // The registry would wait until the folder counts as abandoned.
      cleanUp(files.delete(folder), "delete " + folder);
      throw e;
    }
  }

  private JobSpec describe(
      Job job, List<String> inputs, String output, Map<String, String> parameters, String folder) {
    return loader.describe(
        job, inputs, output, attachments.parameters(folder, parameters), attachments.jar(folder));
  }

  /** The job with the bounds that its partitioner needs, if any. */
  public JobSpec withBounds(JobSpec spec) {
    return loader.call(
        spec.mapper(),
        () -> {
          try {
            return JobPreparation.withBounds(spec, loader.classes(spec), files);
          } catch (IOException | TaskFailure e) {
            throw new CompletionException(e);
          }
        });
  }

  /**
   * Runs a chain to its end. An interrupt ends the job that runs, and the chain.
   *
   * @return see {@link ChainRun#toEnd}
   */
  public JobStatus run(
      Chain chain, List<String> inputs, String output, Map<String, String> parameters, Watch watch)
      throws InterruptedException {
    String target = output.replaceAll("(?<=.)/+$", "");
    if (!target.startsWith("/")) {
      throw new InvalidJobException("the output must be the path of a folder, not " + output);
    }
    String name = chain.getClass().getName();
    // Tasks know a chain's step by this prefix.
    String folder = JobPaths.folder("_temporary-" + JobPreparation.newId(owner, name));
    ChainOutput table = new ChainOutput(files, folder, target, inputs, parameters);
    table.checkFree();
    FolderLease lease = FolderLease.hold(files, folder, FolderLease.RENEWAL);
    try (lease) {
      chargeTo(target, folder);
      attachments.upload(files, folder);
      ChainRun run = new ChainRun(new OnCluster(folder, table, watch), inputs, folder, parameters);
      return loader.call(name, () -> run.toEnd(chain, target));
    } finally {
      cleanUp(files.delete(folder), "delete " + folder);
    }
  }

  /**
   * A node of release 0.5 does not know the call, and has no quotas. The commit checks them again.
   */
  private void chargeTo(String output, String folder) {
    files
        .chargeTo(output, folder)
        .exceptionallyCompose(
            failure ->
                GfsException.isOverQuota(failure)
                    ? CompletableFuture.failedStage(failure)
                    : CompletableFuture.completedStage(Done.getInstance()))
        .toCompletableFuture()
        .join();
  }

  /** The files and the commit of a chain whose driver begins the steps itself. */
  public ChainRun.Backend backend(String folder, ChainOutput table) {
    return new OnCluster(folder, table, begun -> begun);
  }

  private final class OnCluster implements ChainRun.Backend {
    private final String folder;
    private final ChainOutput table;
    private final Watch watch;

    OnCluster(String folder, ChainOutput table, Watch watch) {
      this.folder = folder;
      this.table = table;
      this.watch = watch;
    }

    @Override
    public JobStatus run(
        Job job, List<String> inputs, String output, Map<String, String> parameters)
        throws InterruptedException {
      JobSpec spec = withBounds(describe(job, inputs, output, parameters, folder));
      table.check(spec);
      String id =
          JobPreparation.newId(
              owner,
              PipelineStage.is(spec) ? spec.name().split(":", 2)[0] : job.getClass().getName());
      JobStatus begun = await(registry.submit(id, spec));
      try {
        return watch.untilEnd(begun);
      } catch (InterruptedException | RuntimeException e) {
        // Until it has ended, it may still put its output into the folder that is deleted next.
        cleanUp(
            registry.kill(id).thenCompose(dying -> registry.whenEnded(id)), "end the job " + id);
        throw e;
      }
    }

    @Override
    public void write(String path, byte[] bytes) {
      await(files.write(path, bytes));
    }

    @Override
    public String output() {
      return table.path();
    }

    @Override
    public Optional<String> outputForName() {
      return Optional.of(output()).filter(path -> !path.startsWith(JobPaths.ROOT + "/"));
    }

    @Override
    public List<String> names(String path) {
      return await(files.names(path));
    }

    @Override
    public List<String> files(String input) {
      return await(files.inputs(List.of(input))).stream().map(JobFiles.InputFile::path).toList();
    }

    @Override
    public List<String> checkInput(
        String input, Optional<Class<?>> row, Map<String, String> parameters) {
      return new ClusterInput(files).check(input, row, parameters);
    }

    @Override
    public long bytesToRead(JobSpec job) {
      return await(LoggedInput.bytesToRead(LogSource.of(files), job));
    }

    @Override
    public JobLoader loader() {
      return loader;
    }

    @Override
    public boolean begin(Optional<JobSpec> writer) {
      return table.begin(writer);
    }

    @Override
    public Map<String, String> kept(Optional<JobSpec> writer) {
      return table.kept(writer);
    }

    @Override
    public Map<String, Long> commitNotes() {
      return table.notes();
    }

    @Override
    public void rewrite(Rewrite rewrite) {
      table.rewrite(rewrite);
    }

    @Override
    public Optional<String> newestOutput() {
      return table.newestFile();
    }

    @Override
    public Optional<TableShape> loggedTable(String path) {
      try {
        return await(LoggedInput.shape(LogSource.of(files), path));
      } catch (CompletionException e) {
        throw e.getCause() instanceof InvalidJobException refused ? refused : e;
      }
    }

    @Override
    public void commit(String step) {
      table.commit(step);
    }

    @Override
    public void commit(String last, Map<String, String> named) {
      table.commit(named);
    }

    @Override
    public void delete(String step) {
      await(files.delete(step));
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  /** Its failure must not hide the result, or the failure that has led here. */
  private static void cleanUp(CompletionStage<?> work, String what) {
    try {
      work.toCompletableFuture().copy().orTimeout(CLEAN_UP_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      LoggerFactory.getLogger(JobSubmission.class)
          .warn("could not {}: {}", what, String.valueOf(e.getCause()));
    }
  }
}
