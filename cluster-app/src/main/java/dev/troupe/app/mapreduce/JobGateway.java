package dev.troupe.app.mapreduce;

import dev.troupe.app.calls.Gateway;
import dev.troupe.app.calls.Gateway.Request;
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
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/**
 * A node's side of {@link RemoteJobs}. It lets a user name only that user's own jobs; the registry
 * checks what they read and write.
 */
final class JobGateway {

  private JobGateway() {}

  static Gateway open(NodeContext context, MapReduceNode node) {
    Gateway gateway = new Gateway(context, MapReduceService.NAME);
    Function<Request, AuditedJobs> audited =
        in -> new AuditedJobs(Audit.get(context.system()), in.origin(), node.client());
    gateway.on("owner", in -> CompletableFuture.completedFuture(owner(in.user()).orElse("")));
    gateway.on("submit", in -> audited.apply(in).submit(own(in), in.get(1, JobSpec.class)));
    gateway.on("status", in -> node.client().status(seen(in.user(), in.text(0))));
    gateway.on("kill", in -> audited.apply(in).kill(controlled(in.user(), in.text(0))));
    gateway.on(
        "command",
        in -> node.client().forDriver(own(in), ChainDriver.COMMAND, in.get(1, DriverCall.class)));
    gateway.on("list", in -> list(node, in.user()));
    gateway.on(
        "logs",
        in ->
            node.logs()
                .list(
                    seen(in.user(), in.text(0)), Stream.of(in.get(1, TaskId[].class)).findFirst()));
    gateway.on("read-log", in -> readLog(node.logs(), in));
    return gateway;
  }

  /** Empty for an administrator, whose jobs have no sandbox. */
  private static Optional<String> owner(Login user) {
    if (!user.mayWrite(JobOwner.SYSTEM)) {
      throw new JobRefusedException(
          false,
          user.name() + " may not run jobs; an administrator allows that with --write mapreduce");
    }
    return user.isAdmin() ? Optional.empty() : Optional.of(user.id());
  }

  /** The registry takes a step only for a chain that its command drives. */
  private static String own(Request in) {
    String job = in.text(0);
    String entry = ChainJob.chainOf(job).orElse(job);
    Optional<String> owner = owner(in.user());
    if (owner.isPresent()
        && (!JobOwner.of(job).equals(owner)
            || !entry.matches(".*-[0-9a-f]{16}")
            || entry.matches(".*-step-+\\d+"))) {
      throw new JobRefusedException(false, job + " is no id for a job of " + owner.get());
    }
    return job;
  }

  /** Another user's job gets the answer of one that does not exist. */
  private static String seen(Login user, String job) {
    if (!JobOwner.sees(user, job)) {
      throw new JobRefusedException(false, "there is no job " + job);
    }
    return job;
  }

  private static String controlled(Login user, String job) {
    if (!JobOwner.controls(user, seen(user, job))) {
      throw new JobRefusedException(false, user.name() + " may not end " + job);
    }
    return job;
  }

  private static CompletionStage<List<JobStatus>> list(MapReduceNode node, Login user) {
    if (!user.mayRead(JobOwner.SYSTEM)) {
      throw new JobRefusedException(false, user.name() + " has no right to mapreduce");
    }
    return node.client()
        .list()
        .thenApply(all -> all.stream().filter(job -> JobOwner.sees(user, job.job())).toList());
  }

  private static CompletionStage<ByteString> readLog(TaskLogs logs, Request in) {
    TaskLog log = in.get(0, TaskLog.class);
    seen(in.user(), log.attempt().job());
    return logs.read(log, in.number(1), in.count(2, TaskLogs.PIECE))
        .thenApply(ByteString::fromArrayUnsafe);
  }
}
