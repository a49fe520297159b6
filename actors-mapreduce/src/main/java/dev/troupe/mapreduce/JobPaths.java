package dev.troupe.mapreduce;

import dev.troupe.mapreduce.task.AttemptId;
import java.util.Locale;

/** Where a job has what it needs in the file system while it runs. */
public final class JobPaths {

  /** Has a folder for each job that runs, of its id. */
  public static final String ROOT = "/.mapreduce";

  private JobPaths() {}

  /** Gone when the job has ended. */
  public static String folder(String job) {
    return ROOT + "/" + job;
  }

  /** The classes that the job brings. */
  public static String jar(String job) {
    return folder(job) + "/job.jar";
  }

  /** What an attempt of a reduce task has written, and no coordinator has settled. */
  static String draft(AttemptId attempt) {
    return folder(attempt.job()) + "/drafts/" + attempt.task() + "-" + attempt.attempt();
  }

  /** Becomes the job's output folder, at once and whole, when the last reduce task is done. */
  static String output(String job) {
    return folder(job) + "/output";
  }

  static String part(String job, int reduce) {
    return output(job) + String.format(Locale.ROOT, "/part-r-%05d", reduce);
  }
}
