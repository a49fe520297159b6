package dev.troupe.bench.tx;

import dev.troupe.bench.drive.Folders;
import dev.troupe.bench.launch.AtExit;
import dev.troupe.bench.launch.TroupeNodes;
import dev.troupe.bench.redis.Operation;
import dev.troupe.bench.redis.RedisBenchmark;
import dev.troupe.bench.redis.RedisLoad;
import dev.troupe.bench.redis.ToolFigures;
import dev.troupe.bench.result.Transport;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A store of three groups takes turns with PostgreSQL, and then with a store of one group. */
public record TxBench(
    Path launcher,
    Path folder,
    Transport transport,
    int clients,
    int runs,
    Duration time,
    Duration warmUp,
    Consumer<String> progress) {
  public static final List<Work> TRANSFERS =
      List.of(new Work("20,000 accounts", "transfer"), new Work("10 accounts", "transfer"));
  public static final List<Work> COMMANDS =
      List.of(new Work("SET", "request"), new Work("GET", "request"));

  private static final List<Integer> ACCOUNTS = List.of(Bank.ACCOUNTS, 5);
  private static final String OURS = "3 groups";
  private static final String POSTGRES = "postgresql";
  private static final String PLAIN = "1 group";
  private static final String STORE_ALONE = "troupe.node.roles = [store]\n";

  /** redis-benchmark takes a number of requests, not a time. */
  private static final int REQUESTS_A_SECOND = 8_000;

  /** The two tables. */
  public record Figures(Stints transfers, Stints commands) {}

  /** Measures, and leaves no server and no data behind. */
  public Figures run() throws Exception {
    RedisBenchmark tool = RedisBenchmark.installed();
    PostgresBank postgres = new PostgresBank(folder.resolve("postgresql"));
    String settings = STORE_ALONE + transport.laneSetting();
    TroupeNodes sharded = new TroupeNodes(launcher, folder.resolve("sharded"), settings);
    TroupeNodes plain = new TroupeNodes(launcher, folder.resolve("plain"), settings);
    AtExit servers =
        AtExit.of(
            () ->
                Stream.<Runnable>of(postgres::close, sharded::close, plain::close)
                    .forEach(Runnable::run));
    try (servers) {
      progress.accept("starting PostgreSQL, and Troupe " + TroupeNodes.version(launcher));
      postgres.start(clients);
      sharded.start();
      sharded.grow(3);
      Stints transfers = transfers(new StoreBank(sharded), postgres);
      postgres.close();
      plain.start();
      return new Figures(transfers, commands(tool, sharded, plain));
    } finally {
      Folders.delete(folder);
    }
  }

  private Stints transfers(Bank ours, Bank postgres) throws Exception {
    progress.accept("transfers: warming up");
    new Transfers(clients, Bank.ACCOUNTS, warmUp).measure(ours);
    new Transfers(clients, Bank.ACCOUNTS, time).measure(postgres);
    Stints stints = new Stints(OURS, POSTGRES);
    for (int run = 1; run <= runs; run++) {
      progress.accept("transfers: run " + run + " of " + runs);
      for (int i = 0; i < TRANSFERS.size(); i++) {
        Transfers load = new Transfers(clients, ACCOUNTS.get(i), time);
        stints.add(TRANSFERS.get(i), OURS, load.measure(ours));
        stints.add(TRANSFERS.get(i), POSTGRES, load.measure(postgres));
      }
    }
    return stints;
  }

  private Stints commands(RedisBenchmark tool, TroupeNodes sharded, TroupeNodes plain)
      throws Exception {
    progress.accept("SET and GET: warming up");
    int ours = portOfLeader(sharded);
    int theirs = portOfLeader(plain);
    for (Work work : COMMANDS) {
      // The sharded nodes have had a whole warm-up by the transfers.
      turn(tool, sharded, ours, work, warmUp.dividedBy(8));
      turn(tool, plain, theirs, work, warmUp.dividedBy(2));
    }
    Stints stints = new Stints(OURS, PLAIN);
    ours = portOfLeader(sharded);
    theirs = portOfLeader(plain);
    for (int run = 1; run <= runs; run++) {
      progress.accept("SET and GET: run " + run + " of " + runs);
      for (Work work : COMMANDS) {
        stints.add(work, OURS, turn(tool, sharded, ours, work, time));
        stints.add(work, PLAIN, turn(tool, plain, theirs, work, time));
      }
    }
    return stints;
  }

  private static int portOfLeader(TroupeNodes nodes) throws Exception {
    return nodes
        .status()
        .path("nodes")
        .valueStream()
        .filter(node -> node.at("/groups/0/role").asText().equals("leader"))
        .findFirst()
        .orElseThrow()
        .at("/ports/redis")
        .asInt();
  }

  private Stint turn(RedisBenchmark tool, TroupeNodes nodes, int port, Work work, Duration about)
      throws Exception {
    long requests = Math.max(1, about.toSeconds()) * REQUESTS_A_SECOND;
    Operation operation = work.name().equals("SET") ? Operation.SET : Operation.GET;
    RedisLoad load = new RedisLoad(operation, clients, 1, OptionalDouble.empty());
    AtomicReference<ToolFigures> told = new AtomicReference<>();
    Stint timed =
        new StopWatch(nodes.processes())
            .time(requests, none -> told.set(tool.run(port, load, requests, about)));
    return new Stint(
        requests,
        timed.time(),
        timed.processor(),
        OptionalDouble.of(told.get().p50Millis()),
        OptionalDouble.of(told.get().p99Millis()),
        timed.counts());
  }
}
