package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.registry.CommandRules;
import dev.troupe.net.Daemons;
import dev.troupe.net.Failures;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.LoggerFactory;

/**
 * The registry's entry for work that this process drives, by which others see and kill it. Work
 * that the registry does not list, as during an upgrade, runs without one. All methods block.
 */
@InternalApi
public final class CommandEntry {

  private static final long HEARTBEAT_SECONDS = 5;
  private static final long END_TIMEOUT_SECONDS = 10;

  /** The work, which calls {@link #commit} before it changes its output. */
  public interface Work {
    JobStatus run(CommandEntry entry) throws InterruptedException;
  }

  private final JobSubmission.Registry registry;
  private final String id;
  private final DriverCall heartbeat;
  private final CountDownLatch ended = new CountDownLatch(1);
  private boolean listed;

  /** For one run. */
  public CommandEntry(
      JobSubmission.Registry registry,
      Optional<String> owner,
      String name,
      List<String> inputs,
      String output) {
    this.registry = registry;
    this.id = JobPreparation.newId(owner, name);
    JobSpec spec = CommandRules.describe(name, inputs, output);
    this.heartbeat = new DriverCall(Kind.HEARTBEAT, 0, 0, Optional.of(spec), Optional.empty(), "");
  }

  /** Lists the work while it runs, and returns the entry's last status. */
  public JobStatus during(Work work) throws InterruptedException {
    if (!open()) {
      return work.run(this);
    }
    Daemons.start("troupe-command-heartbeat", this::beat);
    try {
      JobStatus result = work.run(this);
      return end(DriverCall.end(result)).orElse(result);
    } catch (InterruptedException e) {
      end(DriverCall.because(Kind.FAILED, JobStatus.KILLED));
      throw e;
    } catch (RuntimeException | Error e) {
      Throwable cause = Failures.cause(e);
      String why = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
      Optional<JobStatus> last = end(DriverCall.because(Kind.FAILED, why));
      // The registry refuses a killed chain its next step, and its status has the better cause.
      if (last.isPresent() && why.equals(ChainJob.STALE)) {
        return last.get();
      }
      throw e;
    }
  }

  private boolean open() {
    try {
      ask(heartbeat);
      listed = true;
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof JobRefusedException no) || no.mayAskAgain()) {
        throw e;
      }
    }
    return listed;
  }

  /** The registry lists no work before the cluster version 0.7. */
  boolean isListed() {
    return listed;
  }

  /** The id for the step with this folder; empty without an entry. */
  Optional<String> stepId(String folder) {
    if (!listed) {
      return Optional.empty();
    }
    ask(heartbeat); // lists the chain again if this process was suspended
    return Optional.of(ChainJob.stepId(id, ChainJob.stepNumber(folder)));
  }

  /** Throws if the work was killed. Otherwise no kill has an effect from now on. */
  public void commit() {
    if (listed
        && (ask(heartbeat).phase().isLast()
            || ask(DriverCall.of(Kind.COMMIT, 0)).phase().isLast())) {
      throw new JobRefusedException(false, ChainJob.STALE);
    }
  }

  private JobStatus ask(DriverCall call) {
    return registry.forCommand(id, call).toCompletableFuture().join();
  }

  private void beat() {
    try {
      while (!ended.await(HEARTBEAT_SECONDS, TimeUnit.SECONDS)) {
        try {
          ask(heartbeat);
        } catch (RuntimeException e) {
          LoggerFactory.getLogger(CommandEntry.class).debug("a heartbeat of {} has failed", id, e);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Its failure must not hide the result, or the failure that has led here. */
  private Optional<JobStatus> end(DriverCall call) {
    ended.countDown();
    try {
      return Optional.of(
              registry
                  .forCommand(id, heartbeat)
                  .thenCompose(open -> registry.forCommand(id, call))
                  .toCompletableFuture()
                  .orTimeout(END_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .join())
          .filter(status -> status.phase().isLast());
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(CommandEntry.class)
          .warn("could not record the end of {}: {}", id, e.toString());
      return Optional.empty();
    }
  }
}
