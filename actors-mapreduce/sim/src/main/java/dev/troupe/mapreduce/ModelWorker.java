package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Order;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Settle;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Speaks to a coordinator as a {@code Worker} does, but has no actors, disk or data: a task only
 * takes time. Thousands of them fit into one JVM.
 */
final class ModelWorker {

  static final int SLOTS = 2;

  private static final Duration SHORTEST_TASK = Duration.ofSeconds(2);
  private static final Duration LONGEST_TASK = Duration.ofSeconds(4);

  /** Which map tasks have committed output on a live worker. */
  static final class Outputs {
    private final int[] copies;
    private int missing;

    Outputs(int maps) {
      copies = new int[maps];
      missing = maps;
    }

    void add(int map) {
      missing -= copies[map]++ == 0 ? 1 : 0;
    }

    void remove(int map) {
      missing += --copies[map] == 0 ? 1 : 0;
    }
  }

  private enum Step {
    FETCHES,
    WAITS_FOR_SLOT,
    RUNS,
    READY
  }

  private static final class Attempt {
    Step step;
    long known;
  }

  private final Sim sim;
  private final Address self;
  private final String rack;
  private final Outputs outputs;
  private final Consumer<WorkerReport> registry;
  private final Map<AttemptId, Attempt> attempts = new LinkedHashMap<>();
  private final List<Integer> committed = new ArrayList<>();
  private long number;
  private boolean killed;

  ModelWorker(
      Sim sim, Address self, String rack, Outputs outputs, Consumer<WorkerReport> registry) {
    this.sim = sim;
    this.self = self;
    this.rack = rack;
    this.outputs = outputs;
    this.registry = registry;
  }

  /** For good, with its disk. */
  void kill() {
    killed = true;
    committed.forEach(outputs::remove);
  }

  void receive(KryoMessage message) {
    if (killed || !(message instanceof Order order)) {
      return;
    }
    Attempt known = attempts.get(order.attempt());
    if (known == null && (order instanceof RunMap || order instanceof RunReduce)) {
      begin(order);
    } else if (known != null && order instanceof OutputsAt news) {
      learn(known, news);
    } else if (known != null && order instanceof Settle settle) {
      attempts.remove(settle.attempt());
      if (settle.committed() && settle.attempt().task().kind() == TaskId.Kind.MAP) {
        committed.add(settle.attempt().task().number());
        outputs.add(settle.attempt().task().number());
      }
      if (known.step != Step.READY) {
        goOn();
      }
    }
  }

  private void begin(Order order) {
    if (order instanceof RunMap && busy() >= SLOTS) {
      report(List.of(order.attempt()));
      return;
    }
    Attempt attempt = new Attempt();
    attempt.step = order instanceof RunMap ? Step.WAITS_FOR_SLOT : Step.FETCHES;
    attempts.put(order.attempt(), attempt);
    goOn();
  }

  /** A reduce task is taken to have nothing of a killed worker, so it waits for the second run. */
  private void learn(Attempt reduce, OutputsAt news) {
    if (reduce.step == Step.FETCHES
        && news.after() <= reduce.known
        && news.version() > reduce.known) {
      reduce.known = news.version();
      if (news.all()) {
        sim.schedule(SHORTEST_TASK, () -> fetched(reduce));
      }
      goOn();
    }
  }

  private void fetched(Attempt reduce) {
    if (reduce.step == Step.FETCHES && outputs.missing == 0) {
      reduce.step = Step.WAITS_FOR_SLOT;
      goOn();
    }
  }

  private void goOn() {
    for (Attempt attempt : attempts.values()) {
      if (attempt.step == Step.WAITS_FOR_SLOT && count(Step.RUNS) < SLOTS) {
        attempt.step = Step.RUNS;
        long nanos = sim.random().nextLong(SHORTEST_TASK.toNanos(), LONGEST_TASK.toNanos());
        sim.schedule(
            Duration.ofNanos(nanos),
            () -> {
              attempt.step = Step.READY;
              goOn();
            });
      }
    }
    heartbeat();
  }

  private int count(Step step) {
    int count = 0;
    for (var attempt : attempts.values()) {
      count += attempt.step == step ? 1 : 0;
    }
    return count;
  }

  private int busy() {
    return count(Step.RUNS) + count(Step.WAITS_FOR_SLOT);
  }

  void heartbeat() {
    report(List.of());
  }

  private void report(List<AttemptId> declined) {
    if (!killed) {
      number++;
      List<AttemptReport> all = new ArrayList<>();
      attempts.forEach((id, attempt) -> all.add(report(id, attempt)));
      registry.accept(
          new WorkerReport(
              self,
              1,
              number,
              rack,
              SLOTS,
              List.of(),
              MapReduceWorld.CLUSTER_VERSION,
              all,
              busy(),
              declined,
              "",
              new TreeMap<>(),
              false,
              "",
              List.of()));
    }
  }

  private AttemptReport report(AttemptId id, Attempt attempt) {
    boolean ready = attempt.step == Step.READY;
    SortedMap<String, Long> counters = new TreeMap<>();
    if (ready) {
      boolean map = id.task().kind() == TaskId.Kind.MAP;
      counters.put(map ? Counters.MAP_INPUT_RECORDS : Counters.REDUCE_OUTPUT_RECORDS, 1L);
    }
    return new AttemptReport(
        id,
        ready ? AttemptState.READY : AttemptState.RUNNING,
        ready ? 1 : 0,
        number,
        new long[0],
        counters,
        null,
        List.of(),
        attempt.step == Step.FETCHES,
        attempt.known);
  }
}
