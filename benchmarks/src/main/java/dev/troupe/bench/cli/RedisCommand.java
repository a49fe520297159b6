package dev.troupe.bench.cli;

import dev.troupe.bench.redis.MissingProgramException;
import dev.troupe.bench.redis.Operation;
import dev.troupe.bench.redis.RedisBench;
import dev.troupe.bench.redis.RedisBenchmark;
import dev.troupe.bench.redis.RedisPlan;
import dev.troupe.bench.redis.RedisStore;
import dev.troupe.bench.redis.Shares;
import dev.troupe.bench.redis.Store;
import dev.troupe.bench.redis.TroupeStore;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Report;
import dev.troupe.bench.result.Samples;
import dev.troupe.bench.result.Table;
import dev.troupe.bench.result.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Our store's Redis port beside Redis. */
@Command(
    name = RedisCommand.NAME,
    description = {
      "Measures strings and collections beside Redis.",
      "Three nodes take turns with one redis-server. Both sides sync each write. The load is redis-benchmark."
    })
final class RedisCommand extends ReportingCommand {

  static final String NAME = "redis";

  @Mixin private Transports transports;

  @Mixin private PointOptions points;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description =
          "Troupe's warm-up time in each run, shared by all points (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--loads",
      paramLabel = "LOAD",
      split = ",",
      defaultValue = "set,get,hset,queue,zadd",
      description = "What is measured; queue is LPUSH with RPOP (default: ${DEFAULT-VALUE}).")
  private Set<Operation> operations;

  @Option(
      names = "--lease",
      description = "Measure GET also with troupe.raft.read.lease = on, which is off as delivered.")
  private boolean lease;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "File for the samples (default: redis-TIME.json in --folder).")
  private Path json;

  @Override
  public Integer call() throws Exception {
    reporting.checkTimes(points.seconds, warmUp, points.runs);
    try {
      RedisBenchmark tool = RedisBenchmark.installed();
      return measure(plan(RedisStore.installed()), tool);
    } catch (MissingProgramException e) {
      reporting.progress(e.getMessage());
      return ExitCode.SOFTWARE;
    }
  }

  private RedisPlan plan(RedisStore redis) throws IOException, InterruptedException {
    TroupeStore delivered = TroupeStore.asDelivered(Launcher.path(spec));
    List<Store> stores = new ArrayList<>();
    for (boolean tls : transports.tls()) {
      for (Transport transport : transports.ours(tls)) {
        TroupeStore ours = delivered.over(transport);
        stores.add(ours);
        if (lease && operations.contains(Operation.GET)) {
          stores.add(ours.withLease());
        }
      }
      stores.add(tls ? redis.withTls() : redis);
    }
    return new RedisPlan(
        stores,
        operations,
        points.runs,
        Duration.ofSeconds(warmUp),
        Duration.ofSeconds(points.seconds),
        reporting.data());
  }

  private int measure(RedisPlan plan, RedisBenchmark tool)
      throws IOException, InterruptedException {
    Machine machine = reporting.machine();
    reporting.introduce(plan.stores());
    Samples samples = new RedisBench(plan, tool, reporting::progress).run();
    reporting.print(new Table(samples, plan.stores(), "load").of(plan.loads()));
    Shares.of(samples, plan.stores(), plan.loads())
        .ifPresent(table -> reporting.print("\n" + table));
    Instant now = Reporting.now();
    Path file = json == null ? reporting.file(NAME, now, "json") : json;
    new Report(NAME, machine, plan.figures(), plan.stores(), plan.loads(), samples)
        .writeTo(file, now);
    reporting.progress("all samples are in " + file);
    return ExitCode.OK;
  }
}
