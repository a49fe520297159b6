package dev.troupe.craq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterEach;

/** For scripted cases on one chain of three, which has a counter. */
abstract class OneChain {
  static final Key KEY = Key.of("counter");
  static final String CLIENT = CraqWorld.MANAGER;

  CraqWorld world;
  Sim sim;
  final List<Long> counted = new ArrayList<>();
  int begun;

  void start(String settings) {
    start(1, settings);
  }

  void start(long seed, String settings) {
    String own = "troupe.craq { chains = 1, call-timeout = 20s, replace-after = 30s }\n";
    world = new CraqWorld(seed, "", 3, CraqWorld.SMALL + own + settings);
    sim = world.sim;
    world.awaitSettled();
    set(CLIENT, KEY, "0");
  }

  @AfterEach
  void close() {
    world.close();
  }

  static boolean carriesWrites(CraqWorld.Sent sent) {
    return sent.message() instanceof Forward || sent.message() instanceof Offer;
  }

  String member(int place) {
    return world.chain(0).members().get(place).node();
  }

  Cancellable count() {
    return count(Duration.ofMillis(1));
  }

  Cancellable count(Duration interval) {
    return sim.every(
        interval,
        () -> {
          if (begun - counted.size() < 8) {
            begun++;
            var unused =
                world
                    .on(CLIENT, craq -> craq.increment(KEY, 1))
                    .thenAccept(it -> counted.add(it.number()));
          }
        });
  }

  void assertCounted(Cancellable counting) {
    counting.cancel();
    sim.runUntil(() -> counted.size() == begun, CraqWorld.LIMIT);
    assertThat(counted.stream().sorted().toList())
        .isEqualTo(LongStream.rangeClosed(1, begun).boxed().toList());
    assertThat(get(CLIENT, KEY)).isEqualTo(Integer.toString(begun));
  }

  void set(String node, Key key, String value) {
    assertThat(world.call(node, craq -> craq.set(key, bytes(value))).isDone()).isTrue();
  }

  String get(String node, Key key) {
    return text(world.call(node, craq -> craq.get(key)));
  }

  static String text(Optional<Item> item) {
    return item.map(it -> new String(it.value(), UTF_8)).orElse(null);
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
