package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.check.OptionalColumns;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.function.Uncheck;

/**
 * Runs the jobs of a chain in the calling thread.
 *
 * @param folder has the steps' folders
 * @param writers takes the job of each such folder
 */
record LocalSteps(
    JobLoader loader, TemporaryFolder folder, Path target, Map<String, JobSpec> writers)
    implements ChainRun.Backend {

  /** Carries a failure through the chain's own code, which has no such exception. */
  static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Failed(TaskFailure failure) {
      super(failure);
    }

    TaskFailure failure() {
      return (TaskFailure) getCause();
    }
  }

  @Override
  public JobStatus run(
      Job job, List<String> inputs, String output, Map<String, String> parameters) {
    JobSpec spec = loader.describe(job, inputs, output, parameters, Optional.empty());
    writers.put(output, spec);
    try {
      return LocalRunner.toEnd(PipelineStage.withBlocks(spec, true), loader.classLoader());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (TaskFailure e) {
      throw new Failed(e);
    }
  }

  @Override
  public void write(String path, byte[] bytes) {
    Uncheck.run(() -> Files.write(Path.of(path), bytes));
  }

  @Override
  public String output() {
    return target.toAbsolutePath().normalize().toString();
  }

  @Override
  public List<String> names(String path) {
    String[] names = Path.of(path).toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  @Override
  public List<String> files(String input) {
    InputListing listing =
        Uncheck.get(() -> LogSource.await(FileWalk.inputs(new LocalTree(), List.of(input))));
    return listing.files().stream().map(FileTree.Entry::path).toList();
  }

  @Override
  public List<String> absoluteFiles(String input) {
    return files(input).stream().map(new LocalTree()::absolute).toList();
  }

  @Override
  public void checkInput(String input, Optional<Class<?>> row, Map<String, String> parameters) {
    Uncheck.run(() -> LocalFiles.check(input, row, parameters));
  }

  @Override
  public void checkOptionals(List<String> inputs, Class<?> row, Map<String, String> parameters) {
    OptionalColumns.check(inputs, row, parameters, new LocalTree(), LocalFiles.PIECES);
  }

  @Override
  public long bytesToRead(JobSpec job) {
    return LoggedInput.bytesToRead(new LocalTree(), job).toCompletableFuture().join();
  }

  @Override
  public boolean begin(Optional<JobSpec> writer) {
    return true;
  }

  @Override
  public Optional<String> newestOutput() {
    return Optional.empty();
  }

  @Override
  public Optional<TableShape> loggedTable(String path) {
    LocalTree tree = new LocalTree();
    return Uncheck.get(() -> LogSource.await(LoggedInput.shape(tree, tree.absolute(path))));
  }

  @Override
  public void commit(String step) {
    try {
      JobSpec writer = writers.get(step);
      LocalFiles.addLog(
          new TableWrite(output(), step, writer.inputs(), writer.parameters(), Optional.of(writer)),
          Path.of(step));
      folder.moveOut(Path.of(step), target);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void commit(String last, Map<String, String> named) {
    try {
      Path all = Files.createDirectory(folder.path().resolve("outputs"));
      for (Map.Entry<String, String> step : named.entrySet()) {
        Files.move(Path.of(step.getValue()), all.resolve(step.getKey()));
      }
      Files.createDirectory(all.resolve(ListingRules.OUTPUTS_MARK));
      folder.moveOut(all, target);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void delete(String step) {
    Uncheck.run(() -> Folders.delete(Path.of(step)));
  }
}
