package dev.troupe.shards;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.Resp;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Producers and workers on pairs of lists that lie in different shards, with their history. */
final class QueueLoad {
  private static final int DATABASE = 1;

  /**
   * A fresh pair follows, because the judge's search grows steeply with the operations that are
   * open.
   */
  private static final int MOST_OPEN = 5;

  private static final int MOST_OPERATIONS = 25;

  private final StoreWorld world;
  private final SimulatedHubs hubs;
  private final Sim sim;
  private final History history = new History();
  private int elements;

  /** For each pair, its operations that have no known outcome. */
  private final List<Integer> open = new ArrayList<>(List.of(0));

  private int operations;

  QueueLoad(StoreWorld world, SimulatedHubs hubs) {
    this.world = world;
    this.hubs = hubs;
    this.sim = world.sim;
  }

  private static String key(int number) {
    return StoreWorld.key(number % 4, "q" + number);
  }

  private static byte[] command(String... words) {
    return Said.command(DATABASE, words);
  }

  void step(String node) {
    if (open.get(open.size() - 1) >= MOST_OPEN || ++operations % MOST_OPERATIONS == 0) {
      open.add(0);
    }
    int pair = open.size() - 1;
    int first = sim.random().nextInt(2);
    String one = key(2 * pair + first);
    String other = key(2 * pair + 1 - first);
    String element = "e" + ++elements;
    String seconds = "0." + sim.random().nextInt(1, 9);
    List<Integer> both = List.of(first, 1 - first);
    switch (sim.random().nextInt(12)) {
      case 0, 1, 2 ->
          record(
              node,
              pair,
              new ListsModel.Push(List.of(first), element),
              send(node, command("rpush", one, element)));
      case 3 ->
          record(
              node,
              pair,
              new ListsModel.Push(both, element),
              send(
                  node,
                  Said.multi(command("rpush", one, element), command("rpush", other, element))));
      case 4 ->
          record(node, pair, new ListsModel.Pop(List.of(first)), send(node, command("lpop", one)));
      case 5 ->
          record(
              node,
              pair,
              new ListsModel.Pop(both),
              send(node, command("lmpop", "2", one, other, "left")));
      case 6 ->
          record(
              node,
              pair,
              new ListsModel.Move(first),
              send(node, command("lmove", one, other, "left", "right")));
      case 7 ->
          record(
              node,
              pair,
              new ListsModel.Move(first),
              block(node, command("blmove", one, other, "left", "right", seconds)));
      case 8, 9 ->
          record(
              node,
              pair,
              new ListsModel.Pop(List.of(first)),
              block(node, command("blpop", one, seconds)));
      case 10 ->
          record(
              node,
              pair,
              new ListsModel.Pop(both),
              block(node, command("blpop", one, other, seconds)));
      default -> record(node, pair, new ListsModel.Read(), world.call(node, read(pair)));
    }
  }

  private static byte[] read(int pair) {
    return Said.multi(
        command("lrange", key(2 * pair), "0", "-1"),
        command("lrange", key(2 * pair + 1), "0", "-1"));
  }

  private CompletableFuture<byte[]> block(String node, byte[] command) {
    return hubs.block(node, command, sim.random().nextBoolean())
        .thenApply(
            reply -> {
              world.count(Resp.isNull(reply) ? "waits in vain" : "blocked pops");
              return reply;
            });
  }

  /** Now and then under a number, and again at another node. */
  private CompletableFuture<byte[]> send(String node, byte[] command) {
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

  private void record(String node, int pair, Object input, CompletionStage<byte[]> reply) {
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
          if (Resp.isNull(bytes) && input instanceof ListsModel.Pop pop) {
            // A wait sees each of its keys empty, but not at one moment.
            operation.failed(now);
            pop.lists()
                .forEach(
                    list ->
                        history
                            .invoke(node, "pair " + pair, new ListsModel.Pop(List.of(list)), began)
                            .ok(null, now));
          } else {
            world.require(bytes[0] != '-', "no command fails", Said.shown(bytes));
            operation.ok(output(input, bytes), now);
          }
        });
  }

  private static String output(Object input, byte[] reply) {
    String shown = Said.shown(reply);
    if (input instanceof ListsModel.Push || Resp.isNull(reply)) {
      return null;
    }
    return input instanceof ListsModel.Read ? shown : shown.substring(shown.lastIndexOf(' ') + 1);
  }

  /** In the quiet end. */
  void finish() {
    for (int pair = 0; pair < open.size(); pair++) {
      int read = pair;
      world.until(
          "all can be read",
          () -> {
            CompletableFuture<byte[]> reply = world.call("n1", read(read));
            record("n1", read, new ListsModel.Read(), reply);
            return reply;
          },
          any -> true);
    }
    Linearizability.check(history, new ListsModel());
  }
}
