package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** What a node's part of MapReduce measures. */
final class MapReduceMeters {

  private MapReduceMeters() {}

  private static WorkerStatus worker(MapReduceNode node) {
    return node.workerStatus().orElseThrow();
  }

  static void bind(MeterRegistry meters, MapReduceNode node) {
    Gauge.builder("troupe.mapreduce.slots", node, of -> worker(of).slots())
        .description("Task attempts that this node can run at once")
        .register(meters);
    Gauge.builder("troupe.mapreduce.running", node, of -> worker(of).running())
        .description("Task attempts that run on this node")
        .register(meters);
    FunctionCounter.builder("troupe.mapreduce.attempts", node, of -> worker(of).begun())
        .description("Task attempts begun on this node")
        .register(meters);
    FunctionCounter.builder("troupe.mapreduce.failures", node, of -> worker(of).failed())
        .description("Task attempts that failed on this node")
        .register(meters);
    Gauge.builder("troupe.mapreduce.jobs.running", node, of -> of.registryStatus().running())
        .description("Jobs that this node coordinates")
        .register(meters);
    Gauge.builder("troupe.mapreduce.jobs.waiting", node, of -> of.registryStatus().waiting())
        .description("Jobs that wait for a coordinator on this node")
        .register(meters);
  }
}
