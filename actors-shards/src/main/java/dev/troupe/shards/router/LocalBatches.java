package dev.troupe.shards.router;

import dev.troupe.shards.protocol.Operation;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Read;
import dev.troupe.shards.protocol.ShardMessage.Work;
import dev.troupe.shards.protocol.ShardMessage.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Sends the jobs that need just one group in as few requests as they fit into. A round of Raft
 * costs much more than a job, so those that come while a request is under way wait for its answer,
 * unless it is slow or they fill a request.
 */
final class LocalBatches {
  /** A request has the earliest deadline of its jobs, so these must be close. */
  private static final long SPREAD_NANOS = 20_000_000;

  /** About a hundred small commands, beside which a round costs little. */
  private static final int ENOUGH_BYTES = 16 << 10;

  private record Way(String group, boolean writes, boolean numbered) {}

  private static final class Gathered {
    List<Job> jobs = new ArrayList<>();
    int weight;
    int underWay;
    long lastSent;
  }

  private final GroupCalls calls;
  private final BiConsumer<List<Job>, ShardMessage> onAnswer;
  private final Map<Way, Gathered> gathered = new LinkedHashMap<>();

  LocalBatches(GroupCalls calls, BiConsumer<List<Job>, ShardMessage> onAnswer) {
    this.calls = calls;
    this.onAnswer = onAnswer;
  }

  void add(String group, Job job) {
    Way way = new Way(group, job.footprint.writes, job.footprint.numbered);
    if (job.alone || job.apart) {
      ask(way, List.of(job), () -> {});
    } else {
      Gathered its = gathered.computeIfAbsent(way, any -> new Gathered());
      its.jobs.add(job);
      its.weight += job.weight;
    }
  }

  void send() {
    gathered.forEach(this::sendIfDue);
  }

  private void sendIfDue(Way way, Gathered its) {
    if (its.jobs.isEmpty()
        || (its.underWay > 0 && its.weight < ENOUGH_BYTES && !calls.isLongAgo(its.lastSent))) {
      return;
    }
    List<Job> jobs = its.jobs;
    its.jobs = new ArrayList<>();
    its.weight = 0;
    its.lastSent = calls.now();
    jobs.removeIf(job -> job.ended); // its client was told that it is not executed
    for (List<Job> part : divide(jobs)) {
      its.underWay++;
      ask(way, part, () -> its.underWay--);
    }
  }

  private static List<List<Job>> divide(List<Job> jobs) {
    List<List<Job>> parts = new ArrayList<>(1);
    int from = 0;
    int weight = 0;
    for (int i = 0; i < jobs.size(); i++) {
      Job job = jobs.get(i);
      weight += job.weight;
      if (i > from
          && (weight > Job.MAX_BYTES
              || Math.abs(job.deadline() - jobs.get(from).deadline()) > SPREAD_NANOS)) {
        parts.add(jobs.subList(from, i));
        from = i;
        weight = job.weight;
      }
    }
    if (from < jobs.size()) {
      parts.add(jobs.subList(from, jobs.size()));
    }
    return parts;
  }

  private void ask(Way way, List<Job> jobs, Runnable answered) {
    List<Operation> operations = new ArrayList<>(jobs.size());
    long deadline = jobs.get(0).deadline();
    for (Job job : jobs) {
      job.timedByGroup = true;
      job.proposed = way.writes();
      operations.addAll(job.operations);
      deadline += Math.min(0, job.deadline() - deadline);
    }
    Work work = new Work(operations, jobs.get(0).scriptsSought);
    calls.ask(
        way.group(),
        way.writes() ? new Write(work) : new Read(work),
        deadline,
        answer -> {
          answered.run();
          onAnswer.accept(jobs, answer);
        });
  }
}
