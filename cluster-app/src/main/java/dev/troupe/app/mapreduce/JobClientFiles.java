package dev.troupe.app.mapreduce;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.InputListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.apache.pekko.Done;

/**
 * GFS for a command that starts a job. What a usual job or chain needs goes through the client's
 * socket, and blocks; the rest takes the data lane.
 */
record JobClientFiles(JobClient client) implements JobFiles {

  private JobFiles lane() {
    return client.laneFiles();
  }

  @Override
  public CompletionStage<InputListing> listing(List<String> paths) {
    return client.calls().listing(paths);
  }

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return client.calls().inputs(paths);
  }

  @Override
  public CompletionStage<byte[]> head(JobSpec job, Split split) {
    return client.calls().head(job, split);
  }

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return bytes <= JobCalls.MAX_BYTES
        ? client.calls().head(path, bytes)
        : lane().head(path, bytes);
  }

  @Override
  public CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress) {
    Optional<byte[]> answer = client.fetchThroughNode(job, split, head);
    return answer.isPresent()
        ? written(to, answer.get())
        : lane().fetch(job, split, head, to, progress);
  }

  private static CompletionStage<Done> written(Path to, byte[] bytes) {
    try {
      Files.write(to, bytes);
      return completedFuture(Done.getInstance());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletionStage<Done> fetch(String path, Path to) {
    return head(path, JobCalls.MAX_BYTES)
        .thenCompose(
            bytes ->
                bytes.length < JobCalls.MAX_BYTES ? written(to, bytes) : lane().fetch(path, to));
  }

  @Override
  public CompletionStage<Done> save(Path from, String path, LongConsumer progress) {
    try {
      if (Files.isRegularFile(from) && Files.size(from) <= JobCalls.MAX_BYTES) {
        return client.calls().write(path, Files.readAllBytes(from));
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return lane().save(from, path, progress);
  }

  @Override
  public CompletionStage<Done> write(String path, byte[] bytes) {
    return client.calls().write(path, bytes);
  }

  @Override
  public CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths) {
    return lane().chunks(paths);
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return client.calls().exists(path);
  }

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    return client.calls().move(from, to, overwrite);
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return client.calls().delete(path);
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return client.calls().names(folder);
  }

  @Override
  public CompletionStage<FolderVersion> version(String folder) {
    return client.calls().version(folder);
  }

  @Override
  public CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge) {
    return client.calls().merge(merge);
  }

  @Override
  public CompletionStage<Done> makeFolder(String path) {
    return client.calls().makeFolder(path);
  }

  @Override
  public CompletionStage<Done> chargeTo(String output, String folder) {
    return client.calls().chargeTo(output, folder);
  }

  @Override
  public CompletionStage<byte[]> read(Split bytes) {
    return bytes.length() <= JobCalls.MAX_BYTES ? client.calls().read(bytes) : lane().read(bytes);
  }
}
