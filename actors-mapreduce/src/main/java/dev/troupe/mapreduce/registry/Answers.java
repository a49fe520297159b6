package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskJob;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ClientRequest;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Job;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Refused;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Submit;
import dev.troupe.net.Network;
import java.util.List;
import java.util.Optional;

/** Tells the registry's clients how their jobs stand, or why a request is refused. */
public final class Answers {

  private final Network network;
  private final JobStatuses standing;
  private final StatusRequests requests = new StatusRequests();
  private List<String> resumed = List.of();

  public Answers(Network network, JobStatuses standing) {
    this.network = network;
    this.standing = standing;
  }

  /** At each recovery of the registry. */
  public void beginAnew(List<String> resumedJobs) {
    requests.clear();
    resumed = resumedJobs;
  }

  public void status(RegistryState state, ClientRequest request, String job) {
    Optional.ofNullable(state.jobs().get(job))
        .map(standing::of)
        .or(() -> Optional.ofNullable(state.chains().get(job)).map(it -> standing.of(state, it)))
        .or(() -> state.ended(job))
        .ifPresentOrElse(
            status -> network.send(request.replyTo(), new Job(request.id(), status)),
            () -> refuse(request, false, "there is no job " + job));
  }

  public void refuse(ClientRequest request, boolean again, String text) {
    network.send(request.replyTo(), new Refused(request.id(), again, text));
  }

  /** Until its coordinator has recovered, a job would look as if it began anew. */
  public void toAsk(RegistryState state, AskJob ask) {
    boolean isJob = state.jobs().containsKey(ask.job());
    if (isJob && resumed.contains(ask.job()) && !standing.has(ask.job())) {
      refuse(ask, true, "the job's coordinator is recovering");
    } else {
      status(state, ask, ask.job());
    }
    if (isJob || state.chains().containsKey(ask.job())) {
      requests.add(ask);
    }
  }

  public void tellEnd(RegistryState state, String job) {
    requests.take(job).forEach(ask -> status(state, ask, job));
  }

  /** Answers a submission under an id that the registry knows. */
  public void toKnown(RegistryState state, Submit submit) {
    if (state.isRepeat(submit.job(), submit.spec())) {
      status(state, submit, submit.job());
    } else {
      refuse(
          submit,
          false,
          "another job has the id %s, so this one was not begun: submit it again, with a new id"
              .formatted(submit.job()));
    }
  }

  public void toDriver(RegistryState state, FromDriver from, Chains.Outcome outcome) {
    outcome
        .answer()
        .ifPresentOrElse(
            job -> status(state, from, job), () -> refuse(from, false, ChainJob.STALE));
  }
}
