package dev.troupe.mapreduce.owner;

import dev.troupe.gfs.rights.PathRights;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.ShareRules;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Decides whether a user's job may run. Its description may come from any program. */
public final class OwnedJobRules {

  private static final int MAX_ATTEMPTS = 100;
  private static final Duration LONGEST = Duration.ofDays(30);

  /** Each order to a worker has them all. */
  private static final int MAX_PARAMETER_LETTERS = 4 << 20;

  private OwnedJobRules() {}

  /** Why the owner's jobs must end; empty if they may go on. */
  public static Optional<String> lostRight(Login owner) {
    if (!owner.isKnown() || owner.mayWrite(JobOwner.SYSTEM)) {
      return Optional.empty();
    }
    return Optional.of(
        "its user "
            + owner.name()
            + (owner.isValid() ? " may not run jobs any more" : " was removed"));
  }

  /** Why a job or a chain is not accepted. Its inputs are checked when they are listed. */
  public static Optional<String> refusal(Login owner, JobSpec job) {
    return lostRight(owner)
        .or(() -> mistake(job))
        .or(
            () ->
                new OwnerRights(owner, Optional.empty())
                    .refusal(PathRights.Use.WRITE, job.outputFolder())
                    .map(Throwable::getMessage));
  }

  private static Optional<String> mistake(JobSpec job) {
    if (job.parameters().keySet().stream().anyMatch(name -> name.contains("job.pinned."))) {
      return Optional.of("only the planner sets the parameters job.pinned.*");
    }
    long letters =
        job.parameters().entrySet().stream()
            .mapToLong(one -> (long) one.getKey().length() + one.getValue().length())
            .sum();
    boolean withinLimits =
        job.attempts() >= 1
            && job.attempts() <= MAX_ATTEMPTS
            && isLimit(job.silence())
            && isLimit(job.limit())
            && job.splitBytes() >= 0
            && letters + job.name().length() <= MAX_PARAMETER_LETTERS;
    return withinLimits
        ? Optional.empty()
        : Optional.of("the job's attempts, time limits or parameters are out of bounds");
  }

  private static boolean isLimit(Duration time) {
    return time.toSeconds() >= 1 && time.compareTo(LONGEST) <= 0;
  }

  /**
   * Why a user's job may not take so much more of a limit of the registry; empty if it may.
   *
   * @param held how much each job has
   * @param what as for {@link ShareRules#refusal}
   */
  public static Optional<String> overShare(
      Login owner, String job, long more, Map<String, Long> held, long limit, String what) {
    long all = held.values().stream().mapToLong(Long::longValue).sum();
    long own =
        held.entrySet().stream()
            .filter(one -> haveOneOwner(job, one.getKey()))
            .mapToLong(Map.Entry::getValue)
            .sum();
    return ShareRules.refusal(owner, own + more, all - own, limit, what);
  }

  /** How many of the running jobs belong to this job's owner. Administrators count as one. */
  public static long ofItsOwner(String job, Collection<String> running) {
    return running.stream().filter(other -> haveOneOwner(job, other)).count();
  }

  private static boolean haveOneOwner(String job, String other) {
    return JobOwner.of(job).equals(JobOwner.of(other));
  }

  /**
   * Whether a job or a chain may begin beside those that run. A user gets half of all places, so
   * that another's work need not wait for a whole job's end.
   */
  public static boolean isWithinShare(String job, Collection<String> running, int places) {
    return JobOwner.of(job).isEmpty() || ofItsOwner(job, running) < (places + 1) / 2;
  }
}
