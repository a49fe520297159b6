package dev.troupe.shards;

import dev.troupe.testkit.judge.Model;
import java.util.ArrayList;
import java.util.List;

/** Two streams with one consumer group each. The n-th entry of a stream has the id 0-n. */
final class GroupsModel implements Model<List<List<GroupsModel.Job>>> {
  /** An entry. Its owner is null before its delivery, and after its acknowledgement. */
  record Job(String element, String owner, int deliveries) {}

  /** Appends an entry to each of the streams. */
  record Add(List<Integer> streams, String element) {}

  /** Delivers the next entry of each of the streams; null if none has one. */
  record Take(List<Integer> streams, String consumer) {}

  /** Acknowledges the entry at an index. */
  record Ack(int stream, int index) {}

  /** Takes over the oldest pending entry. */
  record Claim(int stream, String consumer) {}

  /** Answers with the elements of each stream, and its pending entries. */
  record Read() {}

  @Override
  public List<List<Job>> initial() {
    return List.of(List.of(), List.of());
  }

  @Override
  public boolean isQuery(Object input) {
    return input instanceof Read;
  }

  @Override
  public Step<List<List<Job>>> apply(List<List<Job>> state, Object input) {
    List<List<Job>> next = List.of(new ArrayList<>(state.get(0)), new ArrayList<>(state.get(1)));
    List<String> output = new ArrayList<>();
    if (input instanceof Add add) {
      add.streams().forEach(stream -> next.get(stream).add(new Job(add.element(), null, 0)));
    } else if (input instanceof Take take) {
      take.streams().forEach(stream -> deliver(next.get(stream), true, take.consumer(), output));
    } else if (input instanceof Claim claim) {
      deliver(next.get(claim.stream()), false, claim.consumer(), output);
    } else if (input instanceof Ack ack) {
      output.add(acknowledge(next.get(ack.stream()), ack.index()) ? ":1" : ":0");
    } else {
      state.forEach(jobs -> show(jobs, output));
    }
    return new Step<>(next, output.isEmpty() ? null : String.join(" ", output));
  }

  private static void deliver(List<Job> jobs, boolean fresh, String consumer, List<String> output) {
    for (int i = 0; i < jobs.size(); i++) {
      Job job = jobs.get(i);
      if (fresh ? job.deliveries() == 0 : job.owner() != null) {
        jobs.set(i, new Job(job.element(), consumer, job.deliveries() + 1));
        output.add(job.element());
        return;
      }
    }
  }

  private static boolean acknowledge(List<Job> jobs, int index) {
    boolean pending = index < jobs.size() && jobs.get(index).owner() != null;
    if (pending) {
      jobs.set(index, new Job(jobs.get(index).element(), null, 1));
    }
    return pending;
  }

  private static void show(List<Job> jobs, List<String> output) {
    jobs.forEach(job -> output.add(job.element()));
    for (int i = 0; i < jobs.size(); i++) {
      if (jobs.get(i).owner() != null) {
        output.add("0-" + (i + 1) + " " + jobs.get(i).owner() + " :" + jobs.get(i).deliveries());
      }
    }
  }
}
