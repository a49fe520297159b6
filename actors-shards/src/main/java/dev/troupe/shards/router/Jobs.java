package dev.troupe.shards.router;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.CallOutcomes;
import dev.troupe.shards.protocol.Operation.Result;
import dev.troupe.shards.router.Job.Request;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The calls that a router has. Each source has one job at a time, which keeps its calls in order.
 */
final class Jobs {
  private final Requests requests;
  private final AtomicInteger waiting;
  private final IdentityHashMap<Object, ArrayDeque<Request>> queues = new IdentityHashMap<>();
  private final ArrayDeque<ArrayDeque<Request>> ready = new ArrayDeque<>();
  private final Set<Job> running = new LinkedHashSet<>();
  private final Set<Runnable> afterwards = new LinkedHashSet<>();

  /** {@code waiting} is counted down for each call that ends. */
  Jobs(Requests requests, AtomicInteger waiting) {
    this.requests = requests;
    this.waiting = waiting;
  }

  void add(Call call) {
    ArrayDeque<Request> queue =
        queues.computeIfAbsent(call.source(), source -> new ArrayDeque<>(1));
    if (queue.isEmpty()) {
      ready.add(queue);
    }
    queue.add(requests.of(call));
  }

  /** Null if no source is ready for one. */
  Job next() {
    return ready.isEmpty() ? null : begin(ready.remove(), Integer.MAX_VALUE);
  }

  private Job begin(ArrayDeque<Request> queue, int max) {
    Job job = new Job(queue, max);
    running.add(job);
    return job;
  }

  /** A job with the first half of its calls takes its place. */
  Job halve(Job job) {
    running.remove(job);
    Job half = begin(job.queue, job.operations.size() / 2);
    half.alone = true;
    half.footprint.collections |= job.footprint.collections;
    return half;
  }

  /** Calls without a result go into the source's next job. */
  void answer(Job job, List<Result> results) {
    for (Result result : results) {
      Request request = job.queue.remove();
      if (result.failure() == null) {
        requests.answered(request, result.reply());
        CallOutcomes.reply(request.call(), result.reply());
        ended(request.call());
      } else {
        fail(request.call(), CallFailure.valueOf(result.failure()));
      }
    }
    end(job);
  }

  /** What the source has sent behind the job fails with it. */
  void fail(Job job, CallFailure why) {
    for (int i = 0; !job.queue.isEmpty(); i++) {
      fail(
          job.queue.remove().call(),
          i < job.operations.size() ? why : CallFailure.EARLIER_CALL_FAILED);
    }
    end(job);
  }

  void fail(Call call, CallFailure why) {
    CallOutcomes.fail(call, why);
    ended(call);
  }

  private void ended(Call call) {
    waiting.decrementAndGet();
    Runnable then = CallOutcomes.afterwards(call);
    if (then != null) {
      afterwards.add(then);
    }
  }

  private void end(Job job) {
    job.ended = true;
    running.remove(job);
    if (job.queue.isEmpty()) {
      queues.remove(job.first.call().source());
    } else {
      ready.add(job.queue);
    }
  }

  void failOverdue(long now) {
    for (Job job :
        running.stream().filter(one -> !one.timedByGroup && now - one.deadline() >= 0).toList()) {
      fail(job, job.proposed ? CallFailure.UNKNOWN_OUTCOME : job.obstacle);
    }
  }

  void wakeCallers() {
    afterwards.forEach(Runnable::run);
    afterwards.clear();
  }

  boolean isIdle() {
    return running.isEmpty();
  }
}
