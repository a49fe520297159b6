package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.KeySample;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.check.OptionalColumns;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.side.SideFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** What a client does with a job before it submits it. */
@InternalApi
public final class JobPreparation {
  private static final int LONGEST_NAME = 40;
  private static final int LONGEST_WITH_OWNER = 47;

  private JobPreparation() {}

  /** An id of letters and digits, whatever the job's class may be called. */
  public static String newId(String className) {
    return newId(Optional.empty(), className);
  }

  /** An id of the owner's. It leaves space for the number of a chain's step. */
  public static String newId(Optional<String> owner, String className) {
    String prefix = JobOwner.prefix(owner);
    int longest = Math.min(LONGEST_NAME, LONGEST_WITH_OWNER - prefix.length());
    String name = className.substring(className.lastIndexOf('.') + 1);
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return prefix
        + "%s-%016x"
            .formatted(
                plain.substring(0, Math.min(longest, plain.length())),
                new SecureRandom().nextLong());
  }

  /**
   * The job with the bounds that its partitioner needs, if any. For those the job's mapper runs in
   * this thread, over a few short pieces of the input. It also checks the job's {@link
   * OptionalColumns}.
   *
   * @throws java.util.concurrent.CompletionException if the input cannot be read
   */
  public static JobSpec withBounds(JobSpec spec, JobClasses classes, JobFiles files)
      throws IOException, TaskFailure {
    OptionalColumns.check(spec, classes, LogSource.of(files), new ClusterInput(files));
    if (!KeySample.isNeeded(spec)) {
      return spec;
    }
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-sample-")) {
      Path sideFiles = Files.createDirectory(folder.path().resolve("side-files"));
      for (var file : SideFiles.of(spec.parameters()).entrySet()) {
        Path copy = sideFiles.resolve(NativeText.fileName(file.getKey()));
        files.fetch(file.getValue(), copy).toCompletableFuture().join();
        if (SideFolders.isFolder(spec, file.getKey())) {
          SideFolders.unpack(Files.move(copy, folder.path().resolve("folder.zip")), copy);
        }
      }
      List<MapTask> samples = new ArrayList<>();
      for (JobSpec input : MapperInputs.of(SideFiles.in(sideFiles, spec))) {
        LoggedInput found = awaitValid(LoggedInput.of(LogSource.of(files), input));
        JobSpec local = LoggedFiles.keptIn(folder.path(), input, found.logged());
        try (SamplePieces pieces = new SamplePieces(files)) {
          samples.addAll(KeySample.samples(local, found.listing(), pieces, folder.path()));
        }
      }
      return KeySample.withBounds(spec, samples, classes);
    }
  }

  /** Waits for a stage, and throws an {@link InvalidJobException} of it as it is. */
  static <T> T awaitValid(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof InvalidJobException refused ? refused : e;
    }
  }
}
