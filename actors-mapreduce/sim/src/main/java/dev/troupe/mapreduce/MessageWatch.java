package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FetchOutputs;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Order;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputBatch;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Settle;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.net.Network;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sees all that is sent, checks it, and counts by it what the participants had to do. */
final class MessageWatch {

  private final Sim sim;
  private final Set<List<Object>> fetched = new HashSet<>();
  private final Map<String, Set<AttemptId>> runsOn = new HashMap<>();
  private final Map<String, Set<AttemptId>> begun = new HashMap<>();
  private final Set<String> committed = new HashSet<>();
  private final Map<String, Integer> incarnations = new HashMap<>();
  private long attempts;
  private long again;
  private long doneAgain;
  private long backups;
  private long recovered;
  private long readAgain;
  private long missing;
  private long early;
  private long inPlace;
  private long linked;
  private long shuffled;
  private long declined;

  MessageWatch(Sim sim) {
    this.sim = sim;
  }

  /** A node's network, seen from here. */
  Network over(Network network) {
    return new WatchedNetwork(
        network,
        (to, message) -> {
          check(to.node(), message);
          sent(to.node(), message);
        });
  }

  private void check(String to, KryoMessage message) {
    if (message instanceof OutputBatch batch && batch.node().equals(to)) {
      inPlace += batch.parts().size();
      if (batch.carriesData()) {
        sim.found(Rule.IN_PLACE, to + " sends itself " + batch.bytes().length + " bytes");
      }
    } else if (message instanceof OutputBatch batch) {
      shuffled += batch.bytes().length;
      linked +=
          batch.carriesData() ? 0 : batch.parts().stream().filter(p -> p.length() > 0).count();
    }
  }

  private void sent(String to, KryoMessage message) {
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
      missing += report.attempts().stream().filter(attempt -> !attempt.missing().isEmpty()).count();
      declined += report.declined().size();
    } else if (message instanceof OutputsAt news) {
      early += news.all() ? 0 : 1;
    } else if (message instanceof FetchOutputs ask) {
      readAgain += fetched.add(List.of(ask.reduce(), ask.request(), to)) ? 0 : 1;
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
        .filter(node -> sim.node(node.getKey()).isUp())
        .anyMatch(node -> node.getValue().stream().anyMatch(before::contains))) {
      backups++;
    }
    before.add(attempt);
    int incarnation = attempt.attempt() / AttemptId.NUMBERS_OF_AN_INCARNATION;
    int last = incarnations.getOrDefault(attempt.job(), 0);
    recovered += incarnation > last ? 1 : 0;
    incarnations.put(attempt.job(), Math.max(incarnation, last));
  }

  /** How many different requests reduce tasks have sent to nodes. */
  int fetches() {
    return fetched.size();
  }

  /** How many bytes of map output have gone from node to node. */
  long shuffled() {
    return shuffled;
  }

  Counts exercised() {
    return Counts.NONE
        .with("attempts", attempts)
        .with("tasks run again", again)
        .with("finished map tasks run again", doneAgain)
        .with("backup tasks", backups)
        .with("coordinators recovered", recovered)
        .with("fetches repeated", readAgain)
        .with("outputs missed", missing)
        .with("fetches while map tasks run", early)
        .with("outputs read in place", inPlace)
        .with("outputs offered for links", linked)
        .with("orders declined", declined);
  }
}
