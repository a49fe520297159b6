package dev.troupe.bench.redis;

import dev.troupe.bench.drive.Meter;
import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.Certificate;
import dev.troupe.bench.result.Cost;
import dev.troupe.bench.result.Sample;
import dev.troupe.bench.result.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * Carries out a plan.
 *
 * @param progress is told what has been done, line by line
 */
public record RedisBench(RedisPlan plan, Tool tool, Consumer<String> progress) {

  /**
   * Measures all; once.
   *
   * @throws IOException if servers do not start, nobody leads, or a reply is an error
   * @throws IllegalStateException if keys are missing after a turn, or there are too many
   */
  public Samples run() throws IOException, InterruptedException {
    Samples samples = new Samples();
    Turns.take(
        plan.runs(),
        plan.stores(),
        plan.folder(),
        progress,
        (run, store, folder) -> turn(run, store, folder, samples));
    return samples;
  }

  private void turn(int run, Store store, Path folder, Samples samples)
      throws IOException, InterruptedException {
    boolean tls = store.transport().tls();
    Certificate certificate = Certificate.of(folder);
    if (tls) {
      certificate.create();
    }
    StoreServers servers = store.servers(folder);
    try (AtExit ending = AtExit.of(servers::close)) {
      servers.start();
      fill(servers);
      Tool client = tls && tool instanceof RedisBenchmark own ? own.trusting(certificate) : tool;
      Loader loader = new Loader(client, servers, tls);
      if (store.needsWarmUp()) {
        loader.warmUp(plan.loads(store), plan.warmUp());
        deleteCollections(servers);
      }
      Meter meter = new Meter(servers.processes());
      for (RedisLoad load : plan.loads(store)) {
        Sample sample =
            load.operation().shape() == Shape.STRING
                ? measure(loader, load, meter)
                : measureOnCollection(servers, loader, load, meter);
        samples.add(store.name(), load, sample);
        progress.accept(line(run, store, load, sample));
      }
      count(servers);
    }
  }

  /** The collection is there only meanwhile, so that it adds nothing to other loads' snapshots. */
  private Sample measureOnCollection(
      StoreServers servers, Loader loader, RedisLoad load, Meter meter)
      throws IOException, InterruptedException {
    Operation operation = load.operation();
    try (StoreClient client = StoreClient.to(servers.port())) {
      client.fill(operation.shape(), operation.elements(), RedisPlan.VALUE_BYTES);
    }
    Sample sample = measure(loader, load, meter);
    try (StoreClient client = StoreClient.to(servers.port())) {
      client.expectCount(operation.shape(), operation.elements());
      client.call(List.of("DEL", operation.shape().key()));
    }
    return sample;
  }

  private static void deleteCollections(StoreServers servers)
      throws IOException, InterruptedException {
    try (StoreClient client = StoreClient.to(servers.port())) {
      client.call(List.of("DEL", Shape.HASH.key(), Shape.LIST.key(), Shape.ZSET.key()));
    }
  }

  private Sample measure(Loader loader, RedisLoad load, Meter meter)
      throws IOException, InterruptedException {
    loader.settle(load);
    Meter.Reading before = meter.read();
    Loader.Loaded loaded = loader.load(load, plan.measured());
    return sample(loaded, meter.read().since(before));
  }

  /** redis-benchmark fails where a request does, so none has. */
  static Sample sample(Loader.Loaded loaded, Cost cost) {
    ToolFigures told = loaded.told();
    return new Sample(
        told.perSecond(),
        told.p50Millis(),
        told.p99Millis(),
        told.maxMillis(),
        cost.processorMicros(loaded.requests()),
        cost.loopbackBytes(loaded.requests()),
        OptionalDouble.empty(), // for its time is not known exactly
        0);
  }

  private static void fill(StoreServers servers) throws IOException, InterruptedException {
    try (StoreClient client = StoreClient.to(servers.port())) {
      client.fill(Shape.STRING, RedisPlan.KEYS, RedisPlan.VALUE_BYTES);
    }
  }

  private static void count(StoreServers servers) throws IOException, InterruptedException {
    try (StoreClient client = StoreClient.to(servers.port())) {
      client.expectCount(Shape.STRING, RedisPlan.KEYS);
    }
  }

  private static String line(int run, Store store, RedisLoad load, Sample sample) {
    return String.format(
        Locale.ROOT,
        "run %d, %s, %s %s: %,.0f/s, p99 %.2f ms",
        run,
        store.name(),
        load.kind(),
        load.label(),
        sample.perSecond(),
        sample.p99Millis());
  }
}
