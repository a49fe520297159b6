package dev.troupe.app.mapreduce;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFiles.InputFile;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.InputListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * Makes {@link JobCalls} with the clients of this process, be it a node or a command.
 *
 * @param folder takes a fetched piece for a moment
 */
record DirectJobCalls(Supplier<MapReduceClient> jobs, JobFiles files, Path folder)
    implements JobCalls {

  @Override
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return jobs.get().submit(job, spec);
  }

  @Override
  public CompletionStage<JobStatus> status(String job) {
    return jobs.get().status(job);
  }

  @Override
  public CompletionStage<JobStatus> whenEnded(String job) {
    return jobs.get().whenEnded(job);
  }

  @Override
  public CompletionStage<JobStatus> kill(String job) {
    return jobs.get().kill(job);
  }

  @Override
  public CompletionStage<JobStatus> forCommand(String chain, DriverCall call) {
    return jobs.get().forDriver(chain, ChainDriver.COMMAND, call);
  }

  @Override
  public CompletionStage<List<JobStatus>> list() {
    return jobs.get().list();
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return files.listing(paths);
  }

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return files.inputs(paths);
  }

  @Override
  public CompletionStage<byte[]> head(JobSpec job, Split split) {
    return files.head(job, split);
  }

  @Override
  public CompletionStage<Done> write(String path, byte[] bytes) {
    return files.write(path, bytes);
  }

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return files.head(path, bytes);
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return files.exists(path);
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return files.names(folder);
  }

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    return files.move(from, to, overwrite);
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return files.delete(path);
  }

  /** Blocks. */
  @Override
  public CompletionStage<byte[]> fetch(JobSpec job, Split split, byte[] head) {
    try {
      Path piece = Files.createTempFile(folder, "piece-", "");
      try {
        files.fetch(job, split, head, piece, bytes -> {}).toCompletableFuture().get();
        return Files.size(piece) > MAX_BYTES
            ? CompletableFuture.failedFuture(new IOException("too large for one answer: " + split))
            : CompletableFuture.completedFuture(Files.readAllBytes(piece));
      } finally {
        Files.deleteIfExists(piece);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(e);
    } catch (IOException | ExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletionStage<FolderVersion> version(String folder) {
    return files.version(folder);
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return files.merge(merge);
  }

  @Override
  public CompletionStage<Done> makeFolder(String path) {
    return files.makeFolder(path);
  }

  @Override
  public CompletionStage<Done> chargeTo(String output, String folder) {
    return files.chargeTo(output, folder);
  }

  @Override
  public CompletionStage<byte[]> read(Split bytes) {
    return files.read(bytes);
  }
}
