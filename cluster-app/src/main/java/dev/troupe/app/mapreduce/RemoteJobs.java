package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.GatewayClient;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.task.TaskId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;

/** The jobs of a command that has only a login. A node's {@link JobGateway} makes its calls. */
final class RemoteJobs implements RegistryCalls {

  /** A call that waited for the end would hold one of the node's few threads, so it asks again. */
  private static final long FIRST_PAUSE_MILLIS = 50;

  private static final long LAST_PAUSE_MILLIS = 1_000;

  /** The pause is this part of the time that the job has taken. */
  private static final int PAUSES = 40;

  private final UserJobCalls node;

  RemoteJobs(KnownCluster cluster) {
    GatewayClient client = new GatewayClient(cluster, MapReduceService.NAME);
    node =
        Call.proxy(
            UserJobCalls.class,
            call -> client.call(call).exceptionallyCompose(RemoteJobs::refused));
  }

  /** Empty for an administrator. Fails if the user may not run jobs. */
  Optional<String> owner() {
    return Optional.of(GfsConnection.await(node.owner())).filter(name -> !name.isEmpty());
  }

  @Override
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return node.submit(job, spec);
  }

  @Override
  public CompletionStage<JobStatus> status(String job) {
    return node.status(job);
  }

  @Override
  public CompletionStage<JobStatus> kill(String job) {
    return node.kill(job);
  }

  @Override
  public CompletionStage<JobStatus> forCommand(String chain, DriverCall call) {
    return node.forCommand(chain, call);
  }

  @Override
  public CompletionStage<List<JobStatus>> list() {
    return node.list();
  }

  @Override
  public CompletionStage<JobStatus> whenEnded(String job) {
    CompletableFuture<JobStatus> end = new CompletableFuture<>();
    askUntil(end, job, System.nanoTime());
    return end;
  }

  private void askUntil(CompletableFuture<JobStatus> end, String job, long beganNanos) {
    status(job)
        .whenComplete(
            (now, failure) -> {
              if (failure != null) {
                end.completeExceptionally(failure);
              } else if (now.phase().isLast()) {
                end.complete(now);
              } else if (!end.isDone()) {
                long part = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) / PAUSES;
                long pause = Math.min(LAST_PAUSE_MILLIS, Math.max(FIRST_PAUSE_MILLIS, part));
                CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> askUntil(end, job, beganNanos));
              }
            });
  }

  CompletionStage<TaskLogs.Listing> logs(String job, Optional<TaskId> task) {
    return node.logs(job, task.stream().toList());
  }

  CompletionStage<byte[]> readLog(TaskLog log, long offset, int max) {
    return node.readLog(log, offset, max).thenApply(ByteString::toArray);
  }

  /** A command waits for a cluster that is away, but not for a login that is refused. */
  private static CompletionStage<Object> refused(Throwable failure) {
    return CompletableFuture.failedStage(
        failure.getCause() instanceof CommandFailure refused
                && refused.exitCode() == ExitCode.FAILED
            ? new JobRefusedException(false, refused.getMessage())
            : failure);
  }
}
