package dev.troupe.mapreduce;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileChunk;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.Done;

/**
 * A file system without bytes, for {@link LargeJob}: the input is a file of one chunk for each map
 * task, with three replicas on drawn nodes.
 */
record ModelFiles(int maps, List<String> nodes) implements JobFiles {

  static final long CHUNK = 64 << 20;

  private static final int REPLICAS = 3;

  private static <T> CompletionStage<T> noBytes() {
    return CompletableFuture.failedStage(new JobFilesException(true, "a model has no bytes", null));
  }

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return completedFuture(
        IntStream.range(0, maps)
            .mapToObj(map -> String.format(Locale.ROOT, "%s/crawl-%07d", paths.get(0), map))
            .map(path -> new InputFile(path, CHUNK, CHUNK))
            .toList());
  }

  @Override
  public CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths) {
    SplittableRandom random = new SplittableRandom(1);
    Map<String, List<FileChunk>> chunks = new HashMap<>();
    for (String path : paths) {
      List<String> holders =
          random
              .ints(0, nodes.size())
              .distinct()
              .limit(Math.min(REPLICAS, nodes.size()))
              .mapToObj(nodes::get)
              .toList();
      chunks.put(path, List.of(new FileChunk(0, 0, CHUNK, holders)));
    }
    return completedFuture(chunks);
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return completedFuture(false);
  }

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return completedFuture(new byte[0]);
  }

  @Override
  public CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress) {
    return noBytes();
  }

  @Override
  public CompletionStage<Done> fetch(String path, Path to) {
    return noBytes();
  }

  @Override
  public CompletionStage<Done> save(Path from, String path, LongConsumer progress) {
    return noBytes();
  }

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    return completedFuture(Done.getInstance());
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return completedFuture(Done.getInstance());
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return completedFuture(List.of());
  }
}
