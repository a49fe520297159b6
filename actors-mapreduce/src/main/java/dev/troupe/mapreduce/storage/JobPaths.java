package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.rights.UserRights;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.util.Optional;

/** Where a job has what it needs in the file system while it runs. */
public final class JobPaths {

  /** Has a folder for each job that runs, of its id, and one for each chain. */
  public static final String ROOT = UserRights.JOBS_FOLDER;

  private static final String ID = "[A-Za-z0-9_.-]{1,80}";

  private static final String SKIPPED = "_skipped-";

  private JobPaths() {}

  /** A job's id is the name of folders. */
  public static boolean isId(String job) {
    return job.matches(ID) && !job.startsWith(".");
  }

  /** Gone when the job has ended. */
  public static String folder(String job) {
    return ROOT + "/" + job;
  }

  /** Has the lists of the job's skipped records, and outlasts the job. */
  public static String skipped(String job) {
    return folder(SKIPPED + job);
  }

  /** The job whose skipped records a folder of {@link #ROOT} has. */
  public static Optional<String> skippedBy(String folderName) {
    return folderName.startsWith(SKIPPED)
        ? Optional.of(folderName.substring(SKIPPED.length()))
        : Optional.empty();
  }

  /** What an attempt has written of the output, and no coordinator has settled. */
  public static String draft(AttemptId attempt) {
    return folder(attempt.job()) + "/drafts/" + attempt.task() + "-" + attempt.attempt();
  }

  /** Becomes the job's output folder, at once and whole, when its last part is there. */
  public static String output(String job) {
    return folder(job) + "/output";
  }

  public static String part(String job, int reduce) {
    return output(job) + "/" + PartNames.ofReduce(reduce);
  }

  /** Where a part belongs, with the suffix of the job's compression. */
  public static String part(String job, JobSpec spec, TaskId task) {
    return part(job, task) + OutputPacking.suffix(spec);
  }

  /** The part that a reduce task writes, or a map task of a map-only job. */
  static String part(String job, TaskId task) {
    return task.kind() == TaskId.Kind.REDUCE
        ? part(job, task.number())
        : output(job) + "/" + PartNames.ofMap(task.number());
  }
}
