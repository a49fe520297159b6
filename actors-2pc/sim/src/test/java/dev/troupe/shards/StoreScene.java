package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.KvOp;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.tx.sim.World;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** What the scripted tests of the store share. Its keys lie in shards all over the range. */
abstract class StoreScene {
  static final List<String> KEYS =
      IntStream.range(0, 10).mapToObj(i -> StoreWorld.key(i * 7, "k")).toList();
  static final String FIRST = KEYS.get(0);
  static final String MIDDLE = KEYS.get(4);
  static final String LAST = KEYS.get(9);

  final StoreWorld world;
  final Sim sim;
  final Map<String, String> expected = new TreeMap<>();
  private int appends;

  StoreScene() {
    this(List.of(), "");
  }

  StoreScene(List<String> withoutVote, String settings) {
    world = new StoreWorld(1, "", withoutVote, settings);
    sim = world.sim;
  }

  @AfterEach
  void end() {
    world.close();
  }

  String node() {
    List<SimNode> up = sim.nodes().stream().filter(one -> one.isUp() && !one.isPaused()).toList();
    return up.get(sim.random().nextInt(up.size())).name();
  }

  <T> T admin(Function<ShardAdmin, CompletionStage<T>> request) {
    return world.until("the operator is answered", () -> world.admin(node(), request), any -> true);
  }

  ShardConfiguration join(String... groups) {
    return admin(it -> it.join(List.of(groups), StoreWorld.NODES));
  }

  ShardConfiguration leave(String... groups) {
    return admin(it -> it.leave(List.of(groups)));
  }

  void move(String key, String group) {
    admin(it -> it.move(shardOf(key), group));
  }

  /** Writes the keys into the plain store, and lets it grow. */
  void grow(String... groups) {
    appendToAll();
    join(groups);
    world.awaitTransfers();
  }

  static int shardOf(String key) {
    return Shards.of(StoreWorld.bytes(key));
  }

  String call(String node, KvOp op, String... arguments) {
    return StoreWorld.text(world.await(world.call(node, command(op, arguments))));
  }

  void append(String key) {
    String text = " " + ++appends;
    assertThat(call(node(), KvOp.APPEND, key, text))
        .isEqualTo(":" + expected.merge(key, text, String::concat).length());
  }

  void appendToAll() {
    KEYS.forEach(this::append);
  }

  void checkAll() {
    expected.forEach(
        (key, value) ->
            assertThat(
                    StoreWorld.text(
                        world.until(
                            "it is served",
                            () -> world.call(node(), command(KvOp.GET, key)),
                            any -> true)))
                .isEqualTo(value));
  }

  /** The keys that have an answer in time, which must be right. */
  List<String> served() {
    Map<String, CompletableFuture<byte[]>> reads = new LinkedHashMap<>();
    KEYS.forEach(key -> reads.put(key, world.call(node(), command(KvOp.GET, key))));
    sim.runUntil(
        () -> reads.values().stream().allMatch(CompletableFuture::isDone),
        Duration.ofMillis(1_200));
    reads.values().removeIf(CompletableFuture::isCompletedExceptionally);
    reads.forEach(
        (key, read) -> assertThat(StoreWorld.text(read.join())).isEqualTo(expected.get(key)));
    return List.copyOf(reads.keySet());
  }

  /** Begins something, and runs until a node asks such a thing; that one request is kept back. */
  Asked hold(Predicate<Asked> wanted, Runnable cause) {
    List<Asked> held = new ArrayList<>();
    world.onAsked =
        asked -> {
          if (held.isEmpty() && wanted.test(asked)) {
            held.add(asked);
          } else {
            asked.send();
          }
        };
    cause.run();
    sim.runUntil("the request is made", () -> !held.isEmpty(), World.LIMIT);
    return held.get(0);
  }

  Asked hold(Class<?> type, Runnable cause) {
    return hold(asked -> type.isInstance(asked.request()), cause);
  }

  void release(Asked held) {
    sim.node(held.node()).tell((Runnable) held::send);
  }

  void pass(int millis) {
    sim.runFor(Duration.ofMillis(millis));
  }

  void restartAll() {
    sim.nodes().forEach(SimNode::crash);
    sim.nodes().forEach(SimNode::restart);
  }

  /** What one member would write as its snapshot. */
  byte[] stateOf(String node, String group) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      world.watch.machine(node, group).capture().writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  void assertMembersAgree() {
    for (String group : world.awaitTransfers().allGroups()) {
      pass(500);
      assertThat(stateOf("n1", group))
          .isEqualTo(stateOf("n2", group))
          .isEqualTo(stateOf("n3", group));
    }
  }
}
