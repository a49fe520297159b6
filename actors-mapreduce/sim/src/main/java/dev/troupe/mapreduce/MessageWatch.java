package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.MapReduceMessage.NoOutput;
import dev.troupe.mapreduce.MapReduceMessage.Order;
import dev.troupe.mapreduce.MapReduceMessage.ReadOutput;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.MapReduceMessage.Settle;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.net.Network;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Counts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Sees all that is sent, and counts by it what the participants had to do. */
final class MessageWatch {

  private final Predicate<String> isUp;
  private final Map<String, Set<AttemptId>> runsOn = new HashMap<>();
  private final Map<String, Set<AttemptId>> begun = new HashMap<>();
  private final Set<String> committed = new HashSet<>();
  private final Map<String, Integer> lives = new HashMap<>();
  private final Set<ReadOutput> read = new HashSet<>();
  private long attempts;
  private long again;
  private long doneAgain;
  private long backups;
  private long recovered;
  private long readAgain;
  private long missing;

  /**
   * @param isUp whether a node runs
   */
  MessageWatch(Predicate<String> isUp) {
    this.isUp = isUp;
  }

  /** A node's network, seen from here. */
  Network over(Network network) {
    return new WatchedNetwork(network, (to, message) -> sent(message));
  }

  private void sent(KryoMessage message) {
    if (message instanceof RunMap || message instanceof RunReduce) {
      begins(((Order) message).attempt());
    } else if (message instanceof Settle settle && settle.committed()) {
      committed.add(task(settle.attempt()));
    } else if (message instanceof WorkerReport report) {
      Set<AttemptId> running = new HashSet<>();
      report.attempts().stream()
          .filter(attempt -> attempt.state() == AttemptState.RUNNING)
          .forEach(attempt -> running.add(attempt.id()));
      runsOn.put(report.worker().node(), running);
    } else if (message instanceof ReadOutput ask) {
      readAgain += read.add(ask) ? 0 : 1;
    } else if (message instanceof NoOutput) {
      missing++;
    }
  }

  private static String task(AttemptId attempt) {
    return attempt.job() + " " + attempt.task();
  }

  private void begins(AttemptId attempt) {
    Set<AttemptId> before = begun.computeIfAbsent(task(attempt), task -> new HashSet<>());
    attempts++;
    again += before.isEmpty() ? 0 : 1;
    doneAgain += committed.remove(task(attempt)) ? 1 : 0;
    if (runsOn.entrySet().stream()
        .filter(node -> isUp.test(node.getKey()))
        .anyMatch(node -> node.getValue().stream().anyMatch(before::contains))) {
      backups++;
    }
    before.add(attempt);
    int life = attempt.attempt() / Scheduler.NUMBERS_OF_A_LIFE;
    int last = lives.getOrDefault(attempt.job(), 0);
    recovered += life > last ? 1 : 0;
    lives.put(attempt.job(), Math.max(life, last));
  }

  Counts exercised() {
    return Counts.NONE
        .with("attempts", attempts)
        .with("tasks run again", again)
        .with("finished map tasks run again", doneAgain)
        .with("backup tasks", backups)
        .with("coordinators recovered", recovered)
        .with("fetches repeated", readAgain)
        .with("outputs missed", missing);
  }
}
