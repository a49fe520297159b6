package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * Runs the application's chains, each on a thread of its own. A chain blocks until its jobs end, so
 * on the blocking dispatcher a few chains could take the threads that their jobs need.
 */
final class ApplicationChains {

  private final Map<Thread, CompletableFuture<JobStatus>> running = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  CompletionStage<JobStatus> run(
      JobSubmission jobs,
      Chain chain,
      List<String> inputs,
      String output,
      Map<String, String> parameters) {
    CompletableFuture<JobStatus> end = new CompletableFuture<>();
    Runnable run =
        () -> {
          try {
            end.complete(jobs.run(chain, inputs, output, parameters, job -> whenEnded(jobs, job)));
          } catch (InterruptedException | RuntimeException | Error e) {
            end.completeExceptionally(e);
          }
        };
    Thread thread = new Thread(run, "troupe-mapreduce-chain");
    thread.setDaemon(true);
    running.put(thread, end);
    if (stopped) {
      stop();
    } else {
      thread.start();
    }
    // The caller has cancelled the stage, or the member stops.
    CompletionStage<JobStatus> stage = end;
    stage.whenComplete(
        (status, failure) -> {
          running.remove(thread);
          if (!thread.equals(Thread.currentThread())) {
            thread.interrupt();
          }
        });
    return end;
  }

  private static JobStatus whenEnded(JobSubmission jobs, JobStatus begun)
      throws InterruptedException {
    try {
      return jobs.registry().whenEnded(begun.job()).toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    }
  }

  void stop() {
    stopped = true;
    for (CompletableFuture<JobStatus> chain : running.values()) {
      chain.completeExceptionally(new IllegalStateException("the chain's member has stopped"));
    }
  }
}
