package dev.troupe.shards;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.redis.feed.Subscriber;
import dev.troupe.raft.redis.feed.Topic;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Publishers at any node, and a subscriber in each life of each node. */
final class MessageLoad {
  private static final List<String> CHANNELS =
      IntStream.range(0, 4).mapToObj(shard -> StoreWorld.key(shard, "c")).toList();

  private final StoreWorld world;
  private final SimulatedHubs hubs;
  private final Map<String, Listener> listeners = new TreeMap<>();
  private final Set<Integer> acknowledged = new TreeSet<>();
  private final Set<Integer> refused = new TreeSet<>();
  private int sent;

  MessageLoad(StoreWorld world, SimulatedHubs hubs) {
    this.world = world;
    this.hubs = hubs;
  }

  void step(String node) {
    listeners.computeIfAbsent(hubs.incarnation(node), any -> new Listener(node));
    int number = ++sent;
    byte[] publish = Said.command("publish " + CHANNELS.get(number % 4) + " " + number);
    byte[] elsewhere = Said.command(1, "hset", CHANNELS.get((number + 1) % 4), "last", "" + number);
    CompletionStage<byte[]> reply =
        world.call(
            node, world.sim.random().nextBoolean() ? publish : Said.multi(publish, elsewhere));
    reply.whenComplete(
        (any, failure) -> {
          if (failure == null) {
            world.require(any[0] != '-', "no command fails", Said.shown(any));
            acknowledged.add(number);
          } else if (failure.getCause() instanceof StoreWorld.CallFailed failed
              && failed.why.certainlyNotExecuted()) {
            refused.add(number);
          }
        });
  }

  /** In the quiet end. */
  void finish() {
    listeners.forEach(
        (incarnation, listener) -> {
          assertThat(Collections.disjoint(listener.heard, refused))
              .as("%s hears nothing that was refused", incarnation)
              .isTrue();
          if (incarnation.equals(hubs.incarnation(listener.node)) && !listener.gap) {
            assertThat(
                    acknowledged.stream()
                        .filter(
                            number ->
                                number > listener.confirmedAt && !listener.heard.contains(number)))
                .as("the messages that %s has missed", incarnation)
                .isEmpty();
          }
        });
  }

  private final class Listener implements Subscriber {
    final String node;
    final Set<Integer> heard = new TreeSet<>();
    int confirmedAt = Integer.MAX_VALUE;
    boolean gap;

    Listener(String node) {
      this.node = node;
      hubs.of(node)
          .subscribe(
              this, List.of(new Topic("*", true)), done -> confirmedAt = done ? sent : confirmedAt);
    }

    @Override
    public void onMessage(Topic topic, byte[] resp3, byte[] resp2) {
      int number = Integer.parseInt(new String(ReplyWalk.texts(resp2).get(3), ISO_8859_1));
      world.require(heard.add(number), "a message comes once", number);
      world.count("messages");
    }

    @Override
    public void onGap() {
      gap = true;
    }
  }
}
