package dev.troupe.shards;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.Resp;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Producers and workers on pairs of keys that lie in different shards, with their history. */
abstract class QueueLoad {
  private static final int DATABASE = 1;

  /**
   * A fresh pair follows, because the judge's search grows steeply with the operations that are
   * open.
   */
  private static final int MAX_OPEN = 5;

  private static final int MAX_OPERATIONS = 25;

  final StoreWorld world;
  final Sim sim;
  private final SimulatedHubs hubs;
  private final Model<?> model;
  private final Object readInput;
  private final History history = new History();
  private int elements;

  /** For each pair, its operations that have no known outcome. */
  private final List<Integer> open = new ArrayList<>(List.of(0));

  private int operations;

  QueueLoad(StoreWorld world, SimulatedHubs hubs, Model<?> model, Object readInput) {
    this.model = model;
    this.readInput = readInput;
    this.world = world;
    this.hubs = hubs;
    this.sim = world.sim;
  }

  static String key(int number) {
    return StoreWorld.key(number % 4, "q" + number);
  }

  static byte[] command(String... words) {
    return Said.command(DATABASE, words);
  }

  void step(String node) {
    if (open.get(open.size() - 1) >= MAX_OPEN || ++operations % MAX_OPERATIONS == 0) {
      open.add(0);
    }
    step(node, open.size() - 1, sim.random().nextInt(2), "e" + ++elements);
  }

  /** Begins an operation that names the pair's key 0 or 1 first. The element is a new one. */
  abstract void step(String node, int pair, int first, String element);

  /** The command that shows all of a pair. */
  abstract byte[] read(int pair);

  /** A reply as the model gives it. */
  abstract String output(Object input, byte[] reply);

  /** An operation that waits for several keys, as one on each; empty for other operations. */
  abstract List<?> ofEachKey(Object input);

  CompletableFuture<byte[]> block(String node, byte[] command) {
    return hubs.block(node, command, sim.random().nextBoolean())
        .thenApply(
            reply -> {
              world.count(Resp.isNull(reply) ? "waits in vain" : "blocked pops");
              return reply;
            });
  }

  /** Now and then under a number, and again at another node. */
  CompletableFuture<byte[]> send(String node, byte[] command) {
    if (sim.random().nextInt(5) > 0) {
      return world.call(node, command);
    }
    String session = StoreWorld.key(elements % 4, "s" + elements);
    return world
        .numbered(node, session, false, 1, command)
        .handle((reply, failure) -> sim.anyNode().name())
        .thenCompose(other -> world.numbered(other, session, true, 1, command))
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    new StoreWorld.CallFailed(CallFailure.UNKNOWN_OUTCOME)));
  }

  void record(String node, int pair, Object input, CompletionStage<byte[]> reply) {
    long began = sim.now().toNanos();
    History.Operation operation = history.invoke(node, "pair " + pair, input, began);
    open.set(pair, open.get(pair) + 1);
    reply.whenComplete(
        (bytes, failure) -> {
          long now = sim.now().toNanos();
          if (failure != null) {
            if (failure.getCause() instanceof StoreWorld.CallFailed failed
                && failed.why.certainlyNotExecuted()) {
              operation.failed(now);
              open.set(pair, open.get(pair) - 1);
            }
            return;
          }
          open.set(pair, open.get(pair) - 1);
          if (Resp.isNull(bytes) && !ofEachKey(input).isEmpty()) {
            // A wait sees each of its keys empty, but not at one moment.
            operation.failed(now);
            ofEachKey(input)
                .forEach(part -> history.invoke(node, "pair " + pair, part, began).ok(null, now));
          } else {
            world.require(bytes[0] != '-', "no command fails", Said.shown(bytes));
            operation.ok(output(input, bytes), now);
          }
        });
  }

  /** In the quiet end. */
  void finish() {
    for (int pair = 0; pair < open.size(); pair++) {
      int read = pair;
      world.until(
          "all can be read",
          () -> {
            CompletableFuture<byte[]> reply = world.call("n1", read(read));
            record("n1", read, readInput, reply);
            return reply;
          },
          any -> true);
    }
    Linearizability.check(history, model);
  }
}
