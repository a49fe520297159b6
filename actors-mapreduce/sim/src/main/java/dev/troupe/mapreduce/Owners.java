package dev.troupe.mapreduce;

import dev.troupe.net.Failures;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Those who own the jobs: they submit them, some of them twice, and ask how they stand until they
 * have ended.
 */
final class Owners {

  /** After so long an answer is not waited for any more. */
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  /** One owner of one job. */
  private static final class Interest {
    final PlannedJob job;
    final SimNode owner;

    /** How much of the job is done when its owner ends it. */
    final double timeout;

    int incarnation;
    Duration asked;
    boolean accepted;
    boolean tired;
    boolean ended;

    Interest(PlannedJob job, SimNode owner, double timeout) {
      this.job = job;
      this.owner = owner;
      this.timeout = timeout;
    }

    void heard(JobStatus status) {
      accepted = true;
      ended = status.phase().isLast();
      tired =
          job.kind() == JobKind.KILLED
              && (status.maps().part() + status.reduces().part()) / 2 >= timeout;
    }
  }

  private final Sim sim;
  private final JobJudge judge;
  private final List<Interest> interests = new ArrayList<>();
  private long submissions;

  Owners(Sim sim, JobJudge judge) {
    this.sim = sim;
    this.judge = judge;
  }

  /** From now on this owner wants the job done. */
  void want(PlannedJob job, SimNode owner) {
    interests.add(new Interest(job, owner, sim.random().nextDouble()));
  }

  /** Whether all have heard of the end of their jobs. */
  boolean areDone() {
    return interests.stream().allMatch(interest -> interest.ended);
  }

  /** Each asks, if it does not wait for an answer. */
  void check() {
    for (Interest interest : interests) {
      boolean waits =
          interest.asked != null
              && interest.incarnation == interest.owner.lives()
              && sim.now().minus(interest.asked).compareTo(TIMEOUT) < 0;
      if (!interest.ended && !waits && interest.owner.isUp()) {
        ask(interest);
      }
    }
  }

  private void ask(Interest interest) {
    PlannedJob job = interest.job;
    Duration asked = sim.now();
    interest.asked = asked;
    interest.incarnation = interest.owner.lives();
    submissions += interest.accepted ? 0 : 1;
    MapReduceWorld.ask(
        interest.owner,
        client -> question(interest, client),
        (status, failure) -> {
          if (asked.equals(interest.asked)) {
            interest.asked = null;
          }
          if (failure != null) {
            refused(interest, failure);
          } else {
            interest.heard(status);
            judge.heard(job, status, asked, sim.now());
          }
        });
  }

  private static CompletionStage<JobStatus> question(Interest interest, MapReduceClient client) {
    PlannedJob job = interest.job;
    if (!interest.accepted) {
      return client.submit(job.id(), job.spec());
    }
    return interest.tired ? client.kill(job.id()) : client.status(job.id());
  }

  private void refused(Interest interest, Throwable failure) {
    Throwable cause = Failures.cause(failure);
    if (!(cause instanceof JobRefusedException refused) || !refused.mayAskAgain()) {
      sim.found(Rule.ACCEPTED, "%s: %s".formatted(interest.job.kind(), cause));
    }
  }

  /** How often a job was submitted, by owners who had not heard of it yet. */
  long submissions() {
    return submissions;
  }
}
