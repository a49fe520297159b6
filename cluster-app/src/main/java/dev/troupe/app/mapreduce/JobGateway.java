package dev.troupe.app.mapreduce;

import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.Gateway;
import dev.troupe.app.node.NodeContext;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.users.Login;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/**
 * A node's side of {@link RemoteJobs}. It lets a user name only that user's own jobs; the registry
 * checks what they read and write.
 */
record JobGateway(MapReduceNode node, Login user, AuditedJobs audited) implements UserJobCalls {

  static Gateway open(NodeContext context, MapReduceNode node) {
    Audit audit = Audit.get(context.system());
    return new Gateway(context, MapReduceService.NAME)
        .serve(
            UserJobCalls.class,
            (user, by) -> new JobGateway(node, user, new AuditedJobs(audit, by, node.client())));
  }

  @Override
  public CompletionStage<String> owner() {
    return CompletableFuture.completedFuture(ownerId().orElse(""));
  }

  @Override
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return audited.submit(own(job), spec);
  }

  @Override
  public CompletionStage<JobStatus> status(String job) {
    return node.client().status(seen(job));
  }

  @Override
  public CompletionStage<JobStatus> kill(String job) {
    return audited.kill(controlled(job));
  }

  @Override
  public CompletionStage<JobStatus> forCommand(String chain, DriverCall call) {
    return node.client().forDriver(own(chain), ChainDriver.COMMAND, call);
  }

  @Override
  public CompletionStage<TaskLogs.Listing> logs(String job, List<TaskId> task) {
    return node.logs().list(seen(job), task.stream().findFirst());
  }

  /** Empty for an administrator, whose jobs have no sandbox. */
  private Optional<String> ownerId() {
    if (!user.mayWrite(JobOwner.SYSTEM)) {
      throw new JobRefusedException(
          false,
          user.name() + " may not run jobs; an administrator allows that with --write mapreduce");
    }
    return user.isAdmin() ? Optional.empty() : Optional.of(user.id());
  }

  /** The registry takes a step only for a chain that its command drives. */
  private String own(String job) {
    String entry = ChainJob.chainOf(job).orElse(job);
    Optional<String> owner = ownerId();
    if (owner.isPresent()
        && (!JobOwner.of(job).equals(owner)
            || !entry.matches(".*-[0-9a-f]{16}")
            || entry.matches(".*-step-+\\d+"))) {
      throw new JobRefusedException(false, job + " is no id for a job of " + owner.get());
    }
    return job;
  }

  /** Another user's job gets the answer of one that does not exist. */
  private String seen(String job) {
    if (!JobOwner.sees(user, job)) {
      throw new JobRefusedException(false, "there is no job " + job);
    }
    return job;
  }

  private String controlled(String job) {
    if (!JobOwner.controls(user, seen(job))) {
      throw new JobRefusedException(false, user.name() + " may not end " + job);
    }
    return job;
  }

  @Override
  public CompletionStage<List<JobStatus>> list() {
    if (!user.mayRead(JobOwner.SYSTEM)) {
      throw new JobRefusedException(false, user.name() + " has no right to mapreduce");
    }
    return node.client()
        .list()
        .thenApply(all -> all.stream().filter(job -> JobOwner.sees(user, job.job())).toList());
  }

  @Override
  public CompletionStage<ByteString> readLog(TaskLog log, long offset, int max) {
    seen(log.attempt().job());
    return node.logs()
        .read(log, offset, Call.count(max, TaskLogs.PIECE))
        .thenApply(ByteString::fromArrayUnsafe);
  }
}
