package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.chain.ChainLog;
import dev.troupe.craq.chain.Replica;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members sync side by side, so a successor may have on disk what its predecessor has lost. */
class OffersTest extends OneChain {
  private static final Duration SYNC = Duration.ofMillis(20);
  private static final Duration MOMENT = Duration.ofMillis(15);

  private long highestRead;

  @Test
  void aWriteWaitsForOneSyncAndNotForThree() {
    startAtRest();
    world.servers.forEach(node -> sim.node(node).disk().slow(SYNC, SYNC));
    Duration before = sim.now();
    set(CLIENT, KEY, "1");

    assertThat(sim.now().minus(before)).isBetween(SYNC, SYNC.multipliedBy(2));
  }

  @Test
  void aWriteThatTheHeadHasLostIsReplacedAndStaysSoAfterARestart() {
    startAtRest();
    offerAndLose();
    sim.node(member(0)).restart();
    sim.runFor(Duration.ofMillis(200));
    assertThat(log(2).committed()).isEqualTo(log(2).last());
    assertThat(log(2).truncations()).isOne();
    assertThat(log(1).isDirty(KEY)).isFalse();

    restart(member(1));
    restart(member(2));
    sim.runFor(Duration.ofMillis(200));
    assertAllRead("0");
  }

  @Test
  void aPollDoesNotConfirmALostWriteOfTheSameNumber() {
    startAtRest();
    offerAndLose();
    world.carries = sent -> !carriesWrites(sent);
    sim.node(member(0)).restart();
    sim.runFor(Duration.ofMillis(200));
    world.carries = sent -> true;

    assertAllRead("0");
  }

  @Test
  void aLateOfferOfACrashedHeadDoesNotContinueItsNextTerm() {
    startAtRest();
    String head = member(0);
    sim.node(head).disk().slow(CraqWorld.LIMIT, CraqWorld.LIMIT);
    List<Offer> offers = new ArrayList<>();
    world.carries = sent -> !(sent.message() instanceof Offer offer && offers.add(offer));
    var unused = world.on(head, craq -> craq.increment(KEY, 1));
    offerAndLose();
    sim.node(head).restart();
    sim.runFor(Duration.ofMillis(200));
    world.carries = sent -> true;
    Offer second = offers.get(1);
    assertThat(second.writes().get(0).number()).isEqualTo(log(1).last() + 1);
    world.call(
        member(1),
        craq -> {
          craq.host().send(member(1), Replica.name(0), second);
          return craq.status();
        });

    assertThat(log(1).last()).isEqualTo(log(0).last());
  }

  @Test
  void aNewHeadCommitsWhatItWasOnlyOffered() {
    startAtRest();
    offerAndLose();

    assertThat(world.call(CLIENT, craq -> craq.increment(KEY, 1)).number()).isEqualTo(2);
  }

  @Test
  void aRestartedTailDoesNotReadBelowWhatItHasCommitted() {
    startAtRest();
    String tail = member(2);
    set(CLIENT, KEY, "1");
    sim.runFor(MOMENT);
    world.carries = sent -> !(sent.message() instanceof Request);
    restart(tail);
    sim.runFor(Duration.ofMillis(100));
    assertThat(log(2).isInDoubt()).isTrue();
    assertThat(get(tail, KEY)).isEqualTo("1");

    world.carries = sent -> true;
    sim.runUntil(() -> !log(2).isInDoubt(), Duration.ofMillis(200));
  }

  @Test
  void aHeadThatRestartsInAPauseSendsOnWhatItHasRecovered() {
    start("troupe.craq.max-stall = 20s");
    SimNode joiner = sim.node(member(2));
    joiner.crash();
    sim.runUntil(() -> world.chain(0).members().size() == 2, CraqWorld.LIMIT);
    world.carries = sent -> !carriesWrites(sent);
    var unused = world.on(CLIENT, craq -> craq.increment(KEY, 1));
    joiner.restart();
    sim.runUntil(() -> world.chain(0).paused(), CraqWorld.LIMIT);
    restart(member(0));
    world.carries = sent -> true;
    sim.runUntil(() -> !world.chain(0).paused(), CraqWorld.LIMIT);

    assertThat(world.chain(0).members()).hasSize(3);
  }

  /** Slow disks and restarts within the lease make members replace offered writes often. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void quickRestartsLoseNoWriteAndShowNoOldValue(long seed) {
    start(seed, "");
    sim.network()
        .usual(
            LinkProfile.between(Duration.ofNanos(100_000), Duration.ofMillis(2))
                .withDrop(0.02)
                .withDuplicate(0.03)
                .withReorder(0.05));
    Cancellable counting = count();
    Cancellable reading = sim.every(Duration.ofMillis(5), this::readSomewhere);
    for (int round = 0; round < 30; round++) {
      crashSome();
    }
    world.awaitSettled();
    reading.cancel();

    assertCounted(counting);
    assertAllRead(Integer.toString(begun));
  }

  static LongStream seeds() {
    return SimSeeds.upTo(1);
  }

  private void crashSome() {
    RandomGenerator random = sim.random();
    List<SimNode> nodes = world.servers.stream().map(sim::node).toList();
    for (SimNode node : nodes) {
      node.disk().slow(Duration.ofMillis(1), Duration.ofMillis(random.nextBoolean() ? 2 : 30));
      node.disk().losesAllUnsynced(random.nextBoolean());
    }
    sim.runFor(Duration.ofMillis(random.nextInt(5, 200)));
    List<SimNode> crashed = nodes.stream().filter(any -> random.nextInt(3) == 0).toList();
    crashed.forEach(SimNode::crash);
    sim.runFor(Duration.ofMillis(random.nextInt(20) == 0 ? 500 : 1));
    crashed.forEach(SimNode::restart);
  }

  private void readSomewhere() {
    long min = Math.max(highestRead, counted.size());
    var unused =
        world
            .on(sim.anyNode().name(), craq -> craq.get(KEY))
            .thenAccept(
                item -> {
                  long read = item.isEmpty() ? -1 : Long.parseLong(text(item));
                  world.require(read >= min, "no read goes back", read + " after " + min);
                  highestRead = Math.max(highestRead, read);
                });
  }

  private void startAtRest() {
    start("");
    sim.runFor(MOMENT);
  }

  /** The call is the head's own, so nobody repeats it. */
  private void offerAndLose() {
    SimNode head = sim.node(member(0));
    head.disk().slow(CraqWorld.LIMIT, CraqWorld.LIMIT);
    head.disk().losesAllUnsynced(true);
    CompletableFuture<Result> call = world.on(head.name(), craq -> craq.increment(KEY, 1));
    sim.runFor(MOMENT);
    assertThat(call).isNotDone();
    head.crash();
    head.disk().heal();
  }

  private void restart(String node) {
    sim.node(node).crash();
    sim.node(node).restart();
  }

  private ChainLog log(int place) {
    return world.replica(member(place), 0).log;
  }

  private void assertAllRead(String value) {
    assertThat(world.servers).map(node -> get(node, KEY)).containsOnly(value);
  }
}
