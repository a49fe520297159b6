package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobFiles.InputFile;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.KeySample;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.SideFiles;
import dev.troupe.mapreduce.task.SideFolders;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;

/** What a client does with a job before it submits it. */
@InternalApi
public final class JobPreparation {
  private static final int LONGEST_NAME = 40;

  private JobPreparation() {}

  /** An id of letters and digits, whatever the job's class may be called. */
  public static String newId(String className) {
    String name = className.substring(className.lastIndexOf('.') + 1);
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    return "%s-%016x"
        .formatted(
            plain.substring(0, Math.min(LONGEST_NAME, plain.length())),
            new SecureRandom().nextLong());
  }

  /**
   * The job with the bounds that its partitioner needs, if any. For those the job's mapper runs in
   * this thread, over a few short pieces of the input.
   *
   * @throws java.util.concurrent.CompletionException if the input cannot be read
   */
  public static JobSpec withBounds(JobSpec spec, JobClasses classes, JobFiles files)
      throws IOException, TaskFailure {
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
        try (SamplePieces pieces = new SamplePieces(input, files)) {
          samples.addAll(KeySample.samples(input, wholeFiles(input, files), pieces, folder.path()));
        }
      }
      return KeySample.withBounds(spec, samples, classes);
    }
  }

  private static List<Split> wholeFiles(JobSpec spec, JobFiles files) {
    List<Split> splits = new ArrayList<>();
    for (InputFile file : files.inputs(spec.inputs()).toCompletableFuture().join()) {
      splits.add(new Split(file.path(), 0, file.length(), file.length()));
    }
    return splits;
  }
}
