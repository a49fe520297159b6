package dev.troupe.mapreduce.owner;

import dev.troupe.gfs.rights.PathRights;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.net.users.Login;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** Decides whether a user's job may run. Its description may come from any program. */
@InternalApi
public final class OwnedJobRules {

  private static final int MOST_ATTEMPTS = 100;
  private static final Duration LONGEST = Duration.ofDays(30);

  /** Each order to a worker has them all. */
  private static final int MOST_PARAMETER_LETTERS = 4 << 20;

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
            && job.attempts() <= MOST_ATTEMPTS
            && isLimit(job.silence())
            && isLimit(job.limit())
            && job.splitBytes() >= 0
            && letters + job.name().length() <= MOST_PARAMETER_LETTERS;
    return withinLimits
        ? Optional.empty()
        : Optional.of("the job's attempts, time limits or parameters are out of bounds");
  }

  private static boolean isLimit(Duration time) {
    return time.toSeconds() >= 1 && time.compareTo(LONGEST) <= 0;
  }

  /**
   * Whether a job or a chain may begin beside those that run. A user gets half of all places, so
   * that another's work need not wait for a whole job's end.
   */
  public static boolean isWithinShare(String job, Collection<String> running, int places) {
    Optional<String> owner = JobOwner.of(job);
    return owner.isEmpty()
        || running.stream().map(JobOwner::of).filter(owner::equals).count() < (places + 1) / 2;
  }
}
