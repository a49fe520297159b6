package dev.troupe.mapreduce.cluster;

import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.cluster.driver.DriverTask;
import dev.troupe.mapreduce.commit.ChainOutput;
import dev.troupe.mapreduce.commit.Rewrite;
import dev.troupe.mapreduce.leftover.FolderLease;
import dev.troupe.mapreduce.migration.RangedModes;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.check.OptionalColumns;
import dev.troupe.mapreduce.task.check.ParameterCheck;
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

  /** Waits for a job of a chain. */
  public interface Watch {
    JobStatus untilEnd(JobStatus begun) throws InterruptedException;
  }

  /** The calls of {@link MapReduceClient} that a chain needs, however they reach the cluster. */
  public interface Registry {
    CompletionStage<JobStatus> submit(String job, JobSpec spec);

    CompletionStage<JobStatus> kill(String job);

    CompletionStage<JobStatus> whenEnded(String job);

    /** See {@link CommandEntry}. */
    CompletionStage<JobStatus> forCommand(String chain, DriverCall call);
  }

  /** A job that can be submitted under this id. */
  public record Prepared(String id, JobSpec spec) {}

  /** Describes a job, and brings its attachments into GFS. */
  public Prepared prepare(
      Job job, List<String> inputs, String output, Map<String, String> parameters) {
    String id = JobPreparation.newId(owner, job.getClass().getName());
    String folder = JobPaths.folder(id);
    JobSpec spec =
        loader.describeAlone(
            job,
            inputs,
            output,
            attachments.parameters(folder, parameters),
            attachments.jar(folder));
    return new Prepared(id, uploaded(folder, RangedModes.marked(spec), this::completed));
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
    ParameterCheck.checkNames(chain, parameters);
    return new Prepared(id, uploaded(folder, RangedModes.marked(spec), loader::withVersion));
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

  /** The job with the version of its code, and the bounds that its partitioner may need. */
  public JobSpec completed(JobSpec spec) {
    return loader.call(
        spec.mapper(),
        () -> {
          try {
            return loader.withVersion(JobPreparation.withBounds(spec, loader.classes(spec), files));
          } catch (IOException | TaskFailure e) {
            throw new CompletionException(e);
          }
        });
  }

  /**
   * Runs a chain to its end. An interrupt ends the job that runs, and the chain.
   *
   * @return that of {@link ChainRun#toEnd}, under the id of the chain's {@link CommandEntry}
   */
  public JobStatus run(
      Chain chain, List<String> inputs, String output, Map<String, String> parameters, Watch watch)
      throws InterruptedException {
    String target = output.replaceAll("(?<=.)/+$", "");
    if (!target.startsWith("/")) {
      throw new InvalidJobException("the output must be the path of a folder, not " + output);
    }
    // A lambda or an anonymous class is called after the class around it.
    String name =
        chain
            .getClass()
            .getName()
            .replaceFirst("\\$(\\$Lambda|\\d).*", "")
            .replaceFirst(".*[.$]", "");
    return new CommandEntry(registry, owner, name, inputs, target)
        .during(entry -> run(entry, chain, inputs, target, parameters, watch));
  }

  private JobStatus run(
      CommandEntry entry,
      Chain chain,
      List<String> inputs,
      String target,
      Map<String, String> parameters,
      Watch watch)
      throws InterruptedException {
    ParameterCheck.checkNames(chain.getClass(), parameters);
    String name = chain.getClass().getName();
    // Tasks know a chain's step by this prefix. The id is not the entry's, because the registry
    // deletes the folder of an ended chain, and a suspended command still needs it.
    String folder = JobPaths.folder("_temporary-" + JobPreparation.newId(owner, name));
    ChainOutput table = new ChainOutput(files, folder, target, inputs, parameters);
    table.checkFree();
    FolderLease lease = FolderLease.hold(files, folder, FolderLease.RENEWAL);
    try (lease) {
      chargeTo(target, folder);
      attachments.upload(files, folder);
      ChainRun run =
          new ChainRun(
              new OnCluster(folder, table, watch, Optional.of(entry)), inputs, folder, parameters);
      return loader.call(name, () -> run.toEnd(chain, target));
    } finally {
      cleanUp(files.delete(folder), "delete " + folder);
    }
  }

  /** Fails only for a full quota. A wrong or forbidden output is refused later, with its cause. */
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
    return new OnCluster(folder, table, begun -> begun, Optional.empty());
  }

  private final class OnCluster implements ChainRun.Backend {
    private final String folder;
    private final ChainOutput table;
    private final Watch watch;
    private final Optional<CommandEntry> entry;

    OnCluster(String folder, ChainOutput table, Watch watch, Optional<CommandEntry> entry) {
      this.entry = entry;
      this.folder = folder;
      this.table = table;
      this.watch = watch;
    }

    @Override
    public JobStatus run(
        Job job, List<String> inputs, String output, Map<String, String> parameters)
        throws InterruptedException {
      Map<String, String> all = attachments.parameters(folder, parameters);
      JobSpec spec = completed(loader.describe(job, inputs, output, all, attachments.jar(folder)));
      table.check(spec);
      String id =
          entry
              .flatMap(it -> it.stepId(output))
              .orElseGet(() -> JobPreparation.newId(owner, job.getClass().getName()));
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
    public List<String> names(String path) {
      return await(files.names(path));
    }

    @Override
    public List<String> files(String input) {
      return await(files.inputs(List.of(input))).stream().map(JobFiles.InputFile::path).toList();
    }

    @Override
    public void checkInput(String input, Optional<Class<?>> row, Map<String, String> parameters) {
      new ClusterInput(files).check(input, row, parameters);
    }

    @Override
    public void checkOptionals(List<String> inputs, Class<?> row, Map<String, String> parameters) {
      OptionalColumns.check(inputs, row, parameters, LogSource.of(files), new ClusterInput(files));
    }

    @Override
    public long bytesToRead(JobSpec job) {
      return await(LoggedInput.bytesToRead(LogSource.of(files), job));
    }

    @Override
    public boolean runsSmallStages() {
      return entry.filter(CommandEntry::isListed).isPresent();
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
    public void tellCommit(Map<String, String> parameters) {
      table.tellCommit(parameters);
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
      return JobPreparation.awaitValid(LoggedInput.shape(LogSource.of(files), path));
    }

    @Override
    public void commit(String step) {
      entry.ifPresent(CommandEntry::commit);
      table.commit(step);
    }

    @Override
    public void commit(String last, Map<String, String> named) {
      entry.ifPresent(CommandEntry::commit);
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
