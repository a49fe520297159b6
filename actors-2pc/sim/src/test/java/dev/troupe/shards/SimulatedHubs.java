package dev.troupe.shards;

import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvParts;
import dev.troupe.raft.kv.command.Blocking;
import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A real {@link Hub} for each life of each node. */
final class SimulatedHubs {
  private final StoreWorld world;
  private final Map<String, Hub> hubs = new HashMap<>();

  SimulatedHubs(StoreWorld world) {
    this.world = world;
  }

  /** Names the present life of a node. */
  String incarnation(String node) {
    return node + "/" + world.sim.node(node).lives();
  }

  Hub of(String node) {
    GroupClient store =
        new GroupClient() {
          @Override
          public String group() {
            return Shards.FIRST_GROUP;
          }

          @Override
          public void submit(List<? extends Call> calls) {
            world.store(node).submit(calls);
          }
        };
    return hubs.computeIfAbsent(
        incarnation(node), any -> new Hub(store, new NodeLoop(world.sim.node(node))));
  }

  /** Has no result if the node crashes. */
  CompletableFuture<byte[]> block(String node, byte[] command, boolean expectsElement) {
    CompletableFuture<byte[]> reply = new CompletableFuture<>();
    of(node)
        .block(
            blocking(command),
            expectsElement,
            outcome -> {
              if (outcome.failure() == null) {
                reply.complete(outcome.reply());
              } else {
                reply.completeExceptionally(new StoreWorld.CallFailed(outcome.failure()));
              }
            });
    return reply;
  }

  static Blocking blocking(byte[] command) {
    try {
      return Blocking.of(KvParts.invocation(command).orElseThrow()).orElseThrow();
    } catch (CommandException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private final class NodeLoop implements Loop {
    private final SimNode node;
    private final int incarnation;

    NodeLoop(SimNode node) {
      this.node = node;
      this.incarnation = node.lives();
    }

    @Override
    public void execute(Runnable task) {
      if (node.isUp() && node.lives() == incarnation) {
        node.tell(task);
      }
    }

    @Override
    public Runnable after(long millis, Runnable task) {
      AtomicBoolean cancelled = new AtomicBoolean();
      world.sim.schedule(
          Duration.ofMillis(millis),
          () ->
              execute(
                  () -> {
                    if (!cancelled.get()) {
                      task.run();
                    }
                  }));
      return () -> cancelled.set(true);
    }
  }
}
