package dev.troupe.shards;

import dev.troupe.shards.ShardMessage.Read;
import dev.troupe.shards.ShardMessage.Work;
import dev.troupe.shards.ShardMessage.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Sends the jobs of one turn that need just one group in as few requests as they fit into. */
final class LocalBatches {
  /** A request has the earliest deadline of its jobs, so these must be close. */
  private static final long SPREAD_NANOS = 20_000_000;

  private record Way(String group, boolean writes, boolean numbered) {}

  private final GroupCalls calls;
  private final BiConsumer<List<Job>, ShardMessage> onAnswer;
  private final Map<Way, List<Job>> gathered = new LinkedHashMap<>();

  LocalBatches(GroupCalls calls, BiConsumer<List<Job>, ShardMessage> onAnswer) {
    this.calls = calls;
    this.onAnswer = onAnswer;
  }

  void add(String group, Job job) {
    job.timedByGroup = true;
    job.proposed = job.footprint.writes;
    Way way = new Way(group, job.footprint.writes, job.footprint.numbered);
    if (job.alone || job.apart) {
      ask(way, List.of(job));
    } else {
      gathered.computeIfAbsent(way, any -> new ArrayList<>()).add(job);
    }
  }

  void send() {
    gathered.forEach(this::divide);
    gathered.clear();
  }

  private void divide(Way way, List<Job> jobs) {
    int from = 0;
    int weight = 0;
    for (int i = 0; i < jobs.size(); i++) {
      Job job = jobs.get(i);
      weight += job.weight;
      if (i > from
          && (weight > Job.MOST_BYTES
              || Math.abs(job.deadline() - jobs.get(from).deadline()) > SPREAD_NANOS)) {
        ask(way, jobs.subList(from, i));
        from = i;
        weight = job.weight;
      }
    }
    ask(way, jobs.subList(from, jobs.size()));
  }

  private void ask(Way way, List<Job> jobs) {
    List<Operation> operations = new ArrayList<>(jobs.size());
    long deadline = jobs.get(0).deadline();
    for (Job job : jobs) {
      operations.addAll(job.operations);
      deadline += Math.min(0, job.deadline() - deadline);
    }
    Work work = new Work(operations, jobs.get(0).scriptsSought);
    calls.ask(
        way.group(),
        way.writes() ? new Write(work) : new Read(work),
        deadline,
        answer -> onAnswer.accept(jobs, answer));
  }
}
