package dev.troupe.mapreduce.chain;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.TaskId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parameters, ids and folders by which a chain and its steps are submitted as jobs. */
public final class ChainJob {

  /** The parameter with the chain's class. A job that has it is a chain. */
  public static final String CLASS = "job.chain.class";

  /** The parameter with the hash by which a later driver recognises a step. */
  public static final String STEP_HASH = "job.chain.step-hash";

  /** The registry's answer to a driver whose chain has ended, or has another driver. */
  public static final String STALE = "the chain has ended, or has another driver";

  /** A driver runs as this task of its chain. No job has so many. */
  public static final TaskId DRIVER = TaskId.map(999_999);

  private static final String FOLDER = "_temporary-";
  private static final Pattern STEP = Pattern.compile("(.+-[0-9a-f]{16})-step-(\\d{1,9})");
  private static final Pattern AT_STEP = Pattern.compile(", (stage|step) \\d+( of \\d+)?: ");

  private ChainJob() {}

  public static boolean is(JobSpec job) {
    return job.parameters().containsKey(CLASS);
  }

  /** Has the chain's jars and its steps' outputs, and is gone when it has ended. */
  public static String folder(String chain) {
    return JobPaths.folder(FOLDER + chain);
  }

  /** The id of the job or chain that a folder in {@link JobPaths#ROOT} belongs to. */
  public static String owner(String folderName) {
    return folderName.startsWith(FOLDER) ? folderName.substring(FOLDER.length()) : folderName;
  }

  public static String stepId(String chain, int step) {
    return chain + "-step-" + step;
  }

  public static String stepFolder(String chain, int step) {
    return folder(chain) + "/step-" + step;
  }

  /** The number of the step that has this id or folder. */
  public static int stepNumber(String step) {
    return Integer.parseInt(step.substring(step.lastIndexOf('-') + 1));
  }

  /** The id of the chain, if this is the id of a step. */
  public static Optional<String> chainOf(String job) {
    Matcher step = STEP.matcher(job);
    return step.matches() ? Optional.of(step.group(1)) : Optional.empty();
  }

  /** The failure of a chain that does something else than under an earlier driver. */
  public static String notRepeatable(String how) {
    return ("after the loss of its driver the chain %s, so it cannot go on. A chain's code must"
            + " decide by its parameters and counters alone, not by the clock or by chance")
        .formatted(how);
  }

  /** Whether the name in this status tells a stage or step. */
  public static boolean namesStep(JobStatus job) {
    return AT_STEP.matcher(job.name()).find();
  }
}
