package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.client.RequestRepeater;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskTimeline;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Job;
import dev.troupe.mapreduce.protocol.MapReduceMessage.JobTimeline;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Jobs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.KillJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ListJobs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs jobs, and tells how they stand. What is asked is repeated until there is an answer, so the
 * node that coordinates is not missed while it starts again. Stages fail with a {@link
 * JobRefusedException}. Safe for all threads; never blocks.
 */
public final class MapReduceClient {

  private final ActorRef<RequestRepeater.Command> repeater;

  /**
   * A client.
   *
   * @param repeater an actor of {@link RequestRepeater#create}
   */
  @InternalApi
  public MapReduceClient(ActorRef<RequestRepeater.Command> repeater) {
    this.repeater = repeater;
  }

  /**
   * Begins a job, which then runs by itself. Cancelling the stage ends the repeating of the
   * request, but not a job that it has begun already.
   *
   * @param job its id: 1 to 80 letters, digits, '-', '_' and '.', as no other job ever has it. The
   *     same job again under its id is not run twice, and a different one is refused
   * @return the status of an earlier job instead, if that has the same {@code job.key} and runs, or
   *     is done and its result is still there
   */
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return one((replyTo, id) -> new Submit(replyTo, id, job, spec));
  }

  /** How a job stands. */
  public CompletionStage<JobStatus> status(String job) {
    return one((replyTo, id) -> new AskJob(replyTo, id, job));
  }

  /**
   * Completes when a job has ended, well or not. It waits as long as the job's own limits allow,
   * but fails if the registry is silent for {@code troupe.mapreduce.client.timeout}. Cancelling the
   * stage ends the waiting, and not the job.
   */
  public CompletionStage<JobStatus> whenEnded(String job) {
    return statusIn(ask((replyTo, id) -> new AskJob(replyTo, id, job), MapReduceClient::hasEnded));
  }

  private static boolean hasEnded(ToClient answer) {
    return answer instanceof Job job && job.status().phase().isLast();
  }

  /** Ends a job without a result; one that has ended already stays as it is. */
  public CompletionStage<JobStatus> kill(String job) {
    return one((replyTo, id) -> new KillJob(replyTo, id, job));
  }

  /** All jobs that run or wait, and the last that have ended; the latest first. */
  public CompletionStage<List<JobStatus>> list() {
    return ask(ListJobs::new).thenApply(answer -> ((Jobs) answer).jobs());
  }

  /** When and where a job's attempts ran, for the page. */
  @InternalApi
  public CompletionStage<JobTimeline> timeline(String job) {
    return ask((replyTo, id) -> new AskTimeline(replyTo, id, job))
        .thenApply(JobTimeline.class::cast);
  }

  /** Asks the registry for a chain's driver. */
  @InternalApi
  public CompletionStage<JobStatus> forDriver(String chain, int attempt, DriverCall call) {
    return one((replyTo, id) -> new FromDriver(replyTo, id, chain, attempt, call));
  }

  private CompletionStage<JobStatus> one(RequestRepeater.Question question) {
    return statusIn(ask(question));
  }

  private static CompletionStage<JobStatus> statusIn(CompletionStage<ToClient> asked) {
    CompletableFuture<ToClient> answer = asked.toCompletableFuture();
    CompletableFuture<JobStatus> status = answer.thenApply(job -> ((Job) job).status());
    var unused =
        status.whenComplete(
            (job, failure) -> {
              if (status.isCancelled()) {
                answer.cancel(false);
              }
            });
    return status;
  }

  private CompletionStage<ToClient> ask(RequestRepeater.Question question) {
    return ask(question, answer -> true);
  }

  private CompletionStage<ToClient> ask(
      RequestRepeater.Question question, Predicate<ToClient> awaited) {
    CompletableFuture<ToClient> answer = new CompletableFuture<>();
    repeater.tell(new RequestRepeater.Ask(question, awaited, answer));
    return answer;
  }
}
