package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Keeps the ids and lengths of a job's jars and side files, so that all workers fetch the same
 * bytes.
 */
public final class PinnedFiles {
  /** Followed by a file's position among {@link #paths}. */
  private static final String PREFIX = "job.pinned.";

  private PinnedFiles() {}

  private static List<String> paths(JobSpec job) {
    List<String> paths = new ArrayList<>(SideFiles.of(job.parameters()).values());
    job.jar().ifPresent(paths::add);
    paths.addAll(Libraries.of(job));
    return paths;
  }

  /** The job with parameters for its files as they are now. Fails if one is missing. */
  public static CompletionStage<JobSpec> pin(JobSpec job, JobFiles files) {
    return Batches.map(paths(job), files::pin).thenApply(found -> with(job, found));
  }

  private static JobSpec with(JobSpec job, List<Split> files) {
    Map<String, String> parameters = new TreeMap<>(job.parameters());
    for (int i = 0; i < files.size(); i++) {
      parameters.put(PREFIX + i, files.get(i).fileId() + ":" + files.get(i).fileLength());
    }
    return job.withParameters(parameters);
  }

  /** One of the job's files; it has no id if the job was stored without pins. */
  public static Split file(JobSpec job, String path) {
    String[] pin =
        job.parameters().getOrDefault(PREFIX + paths(job).indexOf(path), "0:0").split(":", 2);
    return FileList.whole(path, Long.parseLong(pin[1])).withFileId(Long.parseLong(pin[0]));
  }
}
