package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.JobFormatRules;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.input.TableInput;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * An input that does not exist, with which a client submits a job that needs this release. A
 * registry of release 0.2 would ignore the job's new parameters and give its tasks to any worker;
 * it misses this input, and refuses the job with its name.
 */
@InternalApi
public final class VersionMark {

  public static final String PATH =
      "/this job needs a newer version of Troupe on the masters' node";

  /** Stands before the output of a job on tables, so that release 0.3 refuses it too. */
  private static final String TABLES =
      "(tables need a newer version of Troupe on the masters' node) ";

  /** Likewise release 0.4 refuses a job that writes to an existing table, or to one with a log. */
  public static final String MODES_NEED_UPGRADE =
      "write modes and Delta Lake need a newer version of Troupe on the cluster's nodes: finish the upgrade, and run this again";

  private static final String MODES = "(" + MODES_NEED_UPGRADE + ") ";

  /** Why a cluster refuses a pipeline while its registry, or each worker, is of release 0.4. */
  public static final String PIPELINES_NEED_UPGRADE =
      "pipelines need a newer version of Troupe on the cluster's nodes: finish the upgrade, and run this again";

  /** Stands before the output of a pipeline's stage, so that release 0.4 refuses it too. */
  private static final String STAGE = "(" + PIPELINES_NEED_UPGRADE + ") ";

  /** Why a cluster refuses a chain or a key while its registry or a worker is of release 0.4. */
  public static final String BACKGROUND_NEEDS_UPGRADE =
      "keys, and chains in the background, need a newer version of Troupe on the cluster's nodes: finish the upgrade, and run this again";

  private static final String BACKGROUND = "(" + BACKGROUND_NEEDS_UPGRADE + ") ";

  /** Why a cluster refuses a user's job while its registry is of release 0.4. */
  private static final String USERS_NEED_UPGRADE =
      "users' jobs need a newer version of Troupe on the cluster's nodes: finish the upgrade, and run this again";

  private static final String USERS = "(" + USERS_NEED_UPGRADE + ") ";

  /** Stands before the output of a job that writes a table, so that release 0.5 refuses it too. */
  private static final String UPKEEP = "(" + JobFormat.TABLES_NEED_UPGRADE + ") ";

  private VersionMark() {}

  /** Whether a registry of release 0.2 refuses the job. */
  public static boolean isNeeded(JobSpec spec) {
    return !addIfNeeded(spec).equals(spec);
  }

  /** An older registry would run a user's job with all rights. */
  static JobSpec addIfNeeded(String job, JobSpec spec) {
    return JobOwner.of(job).isPresent() && !isTooNewForLastRelease(spec)
        ? spec.withOutputFolder(USERS + spec.outputFolder())
        : addIfNeeded(spec);
  }

  static JobSpec addIfNeeded(JobSpec spec) {
    if (isTooNewForLastRelease(spec)) {
      return spec.withOutputFolder(UPKEEP + spec.outputFolder());
    } else if (ChainJob.is(spec) || JobKey.of(spec).isPresent()) {
      return spec.withOutputFolder(BACKGROUND + spec.outputFolder());
    } else if (PipelineStage.is(spec)) {
      return spec.withOutputFolder(STAGE + spec.outputFolder());
    } else if (TableWrite.isAskedBy(spec)) {
      return spec.withOutputFolder(MODES + spec.outputFolder());
    } else if (TableInput.readsOrWritesTable(spec)) {
      return spec.withOutputFolder(TABLES + spec.outputFolder());
    }
    return JobFormatRules.needsCurrent(spec)
        ? spec.withInputs(Stream.concat(Stream.of(PATH), spec.inputs().stream()).toList())
        : spec;
  }

  private static boolean isTooNewForLastRelease(JobSpec spec) {
    return JobFormatRules.needsTables(spec) || JobFormatRules.notesTypes(spec);
  }

  /** An older registry's refusal of a stage, without its words about a wrong path. */
  static String plainRefusal(String text) {
    return Stream.of(
            JobFormat.TABLES_NEED_UPGRADE,
            USERS_NEED_UPGRADE,
            BACKGROUND_NEEDS_UPGRADE,
            PIPELINES_NEED_UPGRADE,
            MODES_NEED_UPGRADE)
        .filter(text::contains)
        .findFirst()
        .orElse(text);
  }

  public static JobSpec remove(JobSpec spec) {
    for (String mark : List.of(UPKEEP, USERS, BACKGROUND, STAGE, MODES, TABLES)) {
      if (spec.outputFolder().startsWith(mark)) {
        return spec.withOutputFolder(spec.outputFolder().substring(mark.length()));
      }
    }
    return spec.withInputs(spec.inputs().stream().filter(path -> !path.equals(PATH)).toList());
  }
}
