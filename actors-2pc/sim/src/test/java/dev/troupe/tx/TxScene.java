package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxWorld.Sent;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;

/** What the scripted tests of transactions share. */
abstract class TxScene {
  final List<Sent> sent = new ArrayList<>();
  TxWorld world;
  int attempts;

  void begin(String settings) {
    world = new TxWorld(1, "", settings);
    lose(one -> false);
    world.awaitNothingInDoubt();
    sent.clear();
  }

  @AfterEach
  void end() {
    world.close();
  }

  void lose(Predicate<Sent> lost) {
    world.carries = one -> sent.add(one) && !lost.test(one);
  }

  static Predicate<Sent> to(Site site, Class<?> type) {
    return one ->
        type.isInstance(one.message()) && one.to().actor().equals(Site.actor(site.name()));
  }

  static Predicate<Sent> from(String node, Class<?> type) {
    return one -> type.isInstance(one.message()) && one.from().equals(node);
  }

  Sent runUntil(Predicate<Sent> wanted) {
    world.sim.runUntil(() -> sent.stream().anyMatch(wanted), World.LIMIT);
    return sent.stream().filter(wanted).findFirst().orElseThrow();
  }

  void pass(int millis) {
    world.sim.runFor(Duration.ofMillis(millis));
  }

  /** The network is good again afterwards. */
  void restart(String node) {
    world.sim.node(node).crash();
    lose(one -> false);
    world.sim.node(node).restart();
  }

  <T> CompletableFuture<T> run(Function<Transaction, CompletionStage<T>> body) {
    return world.client(
        TxWorld.CLIENT,
        client ->
            client.run(
                tx -> {
                  attempts++;
                  return body.apply(tx);
                }));
  }

  static CompletionStage<Void> mark(Transaction tx, Site site, String key) {
    return tx.getForUpdate(site, key)
        .thenAccept(old -> tx.put(site, key, TxWorld.bytes(TxWorld.text(old) + "+")));
  }

  /** Appends a mark to x at a, and to y at b. */
  CompletableFuture<Void> markBoth() {
    return run(tx -> mark(tx, world.a, "x").thenCompose(done -> mark(tx, world.b, "y")));
  }

  String value(Site site, String key) {
    return TxWorld.text(
        world.await(
            world.client(TxWorld.CLIENT, client -> client.read(reads -> reads.get(site, key)))));
  }

  void assertBoth(String marks) {
    world.awaitNothingInDoubt();
    assertThat(List.of(value(world.a, "x"), value(world.b, "y"))).containsOnly(marks);
  }

  List<Unfinished> inDoubt(Site site) {
    return world.await(world.client(TxWorld.CLIENT, client -> client.inDoubt(site)));
  }

  void assertFails(CompletionStage<?> result, Reason reason, String words) {
    assertThatThrownBy(() -> world.await(result))
        .cause()
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            TxException.class, typed -> assertThat(typed.reason()).isEqualTo(reason));
  }
}
