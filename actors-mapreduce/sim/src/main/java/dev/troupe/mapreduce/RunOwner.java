package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.net.Failures;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Submits one run, and follows the job that does its work until that has ended. */
final class RunOwner {

  static final Duration ASK_EVERY = Duration.ofMillis(200);

  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private final Sim sim;
  private final SimNode node;
  private final String id;
  private final JobSpec spec;
  private final Predicate<String> killsNow;
  private final Consumer<JobStatus> ended;

  /** Another's job, if this run has joined it by its key; null until the registry has answered. */
  private String job;

  private Predicate<String> mayBeRefused = why -> false;
  private Duration asked;
  private boolean done;

  RunOwner(
      Sim sim,
      SimNode node,
      String id,
      JobSpec spec,
      Predicate<String> killsNow,
      Consumer<JobStatus> ended) {
    this.sim = sim;
    this.node = node;
    this.id = id;
    this.spec = spec;
    this.killsNow = killsNow;
    this.ended = ended;
  }

  RunOwner refusableBy(Predicate<String> reasons) {
    mayBeRefused = reasons;
    return this;
  }

  boolean isDone() {
    return done;
  }

  void ask() {
    boolean waits = asked != null && sim.now().minus(asked).compareTo(TIMEOUT) < 0;
    if (done || waits || !node.isUp()) {
      return;
    }
    asked = sim.now();
    MapReduceWorld.ask(
        node,
        client -> {
          if (job == null) {
            return client.submit(id, spec);
          }
          return killsNow.test(job) ? client.kill(job) : client.status(job);
        },
        this::heard);
  }

  private void heard(JobStatus status, Throwable failure) {
    asked = null;
    if (failure != null) {
      Throwable cause = Failures.cause(failure);
      if (!(cause instanceof JobRefusedException refused) || !refused.mayAskAgain()) {
        done = true;
        if (!mayBeRefused.test(String.valueOf(cause.getMessage()))) {
          sim.found(Rule.ACCEPTED, id + ": " + cause);
        }
      }
      return;
    }
    job = status.job();
    if (status.phase().isLast() && !done) {
      done = true;
      ended.accept(status);
    }
  }
}
