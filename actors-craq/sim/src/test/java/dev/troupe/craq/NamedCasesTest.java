package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.craq.CraqException.Reason;
import dev.troupe.craq.Result.Status;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Fetched;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.router.CraqClient;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases that the papers and the course's notes name, on one chain of three. */
@Tag("slow")
class NamedCasesTest extends OneChain {
  @ParameterizedTest
  @CsvSource({"0,0", "1,1", "2,2", "0,1", "1,2", "0,2"})
  void incrementsCountOnceWhileOneOrTwoPositionsDie(int first, int second) {
    start("");
    List<String> dead = List.of(member(first), member(second));
    Cancellable counting = count();
    sim.runFor(Duration.ofMillis(20));
    assertThat(begun).as("writes are under way").isGreaterThan(counted.size());

    dead.forEach(node -> sim.node(node).crash());
    sim.runUntil(() -> dead.stream().noneMatch(world.chain(0)::has), Duration.ofMillis(500));
    sim.runFor(Duration.ofMillis(50));

    assertCounted(counting);
  }

  @Test
  void allLosePowerAndKeepTheirCopiesAlthoughOneReturnsLate() {
    start("");
    long epoch = world.chain(0).epoch();
    Cancellable counting = count();
    sim.runFor(Duration.ofMillis(200));
    counting.cancel();

    sim.nodes().forEach(node -> node.disk().losesAllUnsynced(true));
    sim.nodes().forEach(SimNode::crash);
    List.of(CraqWorld.MANAGER, "n1", "n2").forEach(node -> sim.node(node).restart());
    sim.runFor(Duration.ofSeconds(2));
    sim.heal();
    world.awaitSettled();

    assertThat(Long.parseLong(get("n1", KEY))).isBetween((long) counted.size(), (long) begun);
    assertThat(counted).hasSizeGreaterThan(100);
    assertThat(world.chain(0).epoch()).isEqualTo(epoch);
  }

  @Test
  void aFrozenTailWakesAndDoesNotAnswerWithItsOldValue() {
    start("");
    String tail = member(2);
    sim.node(tail).pause();
    set(CLIENT, KEY, "new");
    sim.network().cutOneWay(CraqWorld.MANAGER, tail);

    CompletableFuture<Optional<Item>> read = world.on(tail, craq -> craq.get(KEY));
    sim.node(tail).resume();
    sim.runFor(Duration.ofMillis(100));
    assertThat(read).isNotDone();
    sim.heal();

    assertThat(text(sim.await(read, CraqWorld.LIMIT))).isEqualTo("new");
  }

  @Test
  void aMemberReturnsWithAnEmptyDiskAndItsSourceDiesDuringTheJoin() {
    start("");
    IntStream.range(0, 60).forEach(key -> set(CLIENT, Key.of("k" + key), "value"));
    String emptied = member(0);
    List<String> sources = new ArrayList<>();
    world.carries = sent -> !(sent.message() instanceof Fetched) || sources.add(sent.from());
    Cancellable counting = count();

    world.replaceDisk(emptied);
    sim.runUntil(() -> sources.size() == 3, CraqWorld.LIMIT);
    sim.node(sources.get(0)).crash();
    sim.runUntil(
        () -> world.chain(0).members().stream().anyMatch(on -> on.node().equals(emptied)),
        CraqWorld.LIMIT);

    assertCounted(counting);
    assertThat(Set.copyOf(sources)).hasSize(2);
    sim.runFor(Duration.ofMillis(50));
    assertThat(world.store(emptied).items(0))
        .hasSize(61)
        .isEqualTo(world.store(member(1)).items(0));
  }

  @Test
  void theManagerMendsACutBehindTheHeadAlthoughItReachesBoth() {
    start("");
    String head = member(0);
    String second = member(1);
    Set<String> answering = new TreeSet<>();
    world.carries =
        sent -> {
          if (carriesWrites(sent) && sent.from().equals(second)) {
            answering.add(sent.to());
          }
          return true;
        };
    sim.network().cut(head, second);

    set(CLIENT, KEY, "1");

    assertThat(member(0)).isEqualTo(head);
    assertThat(world.chain(0).has(second)).isFalse();
    assertThat(answering).as("the second never acts as a head").isEmpty();
  }

  @Test
  void aHeadThatReachesOnlyTheManagerDoesNotKeepTheChainForItself() {
    start("");
    String head = member(0);
    List<String> others = List.of(member(1), member(2));
    others.forEach(other -> sim.network().cut(head, other));

    set(CLIENT, KEY, "1");
    sim.runFor(Duration.ofSeconds(10));

    assertThat(world.chain(0).members()).map(Copy::node).isEqualTo(others);
  }

  @Test
  void aHeadThatDoesNotHearTheManagerIsRemovedAlthoughItKeepsAsking() {
    start("");
    String head = member(0);
    sim.network().cutOneWay(CraqWorld.MANAGER, head);

    // Its lease, the time in which it counts as deaf, and the lease that it may hold all the same.
    sim.runUntil(() -> !world.chain(0).has(head), Duration.ofMillis(300 + 2 * 375 + 100));
    set(member(1), KEY, "1");
  }

  @Test
  void aManagerThatHasStoodStillRemovesNobody() {
    start("");
    long epoch = world.chain(0).epoch();

    sim.node(CraqWorld.MANAGER).pause();
    sim.runFor(Duration.ofSeconds(2));
    sim.heal();
    world.awaitSettled();

    assertThat(world.chain(0).epoch()).isEqualTo(epoch);
  }

  @Test
  void theHeadSendsEachWriteOnceAndACleanReadTakesNoMessage() {
    start("");
    List<String> sent = new ArrayList<>();
    world.carries =
        one ->
            !(one.message() instanceof ToMember || one.message() instanceof Reply)
                || one.message() instanceof Ack
                || one.message() instanceof Poll
                || sent.add(one.from() + " " + one.message().getClass().getSimpleName());

    set(CLIENT, KEY, "1");
    sim.runFor(Duration.ofMillis(10));
    for (String node : world.servers) {
      assertThat(get(node, KEY)).isEqualTo("1");
      assertThat(get(node, Key.of("absent"))).isNull();
    }

    assertThat(sent)
        .containsExactly(
            "m Request", member(0) + " Offer", member(1) + " Offer", member(2) + " Reply");
  }

  @Test
  void aDirtyKeyIsReadAtTheTailsVersionAndARefusalWaitsForItsReason() {
    start("");
    Key key = Key.of("new");
    world.carries = sent -> !(carriesWrites(sent) && sent.to().equals(member(2)));
    CompletableFuture<Result> first = world.on(CLIENT, craq -> craq.set(key, bytes("1")));
    sim.runFor(Duration.ofMillis(10));
    CompletableFuture<Result> second =
        world.on(CLIENT, craq -> craq.add(key, bytes("2"), 0, Expiry.NEVER));
    sim.runFor(Duration.ofMillis(100));

    assertThat(get(member(0), key)).isNull();
    assertThat(second).isNotDone();

    world.carries = sent -> !(sent.message() instanceof Ack ack && ack.lacking() == 0);
    assertThat(sim.await(first, CraqWorld.LIMIT).status()).isEqualTo(Status.DONE);
    assertThat(sim.await(second, CraqWorld.LIMIT).status()).isEqualTo(Status.EXISTS);
    assertThat(get(member(0), key)).isEqualTo("1");
    assertThat(world.sum(CraqCounters::dirtyReads)).isEqualTo(2);
  }

  @Test
  void serviceEndsWithTheLeasesAndComesBackWithTheManager() {
    start("troupe.craq.call-timeout = 1s");
    sim.node(CraqWorld.MANAGER).crash();
    assertThat(get("n1", KEY)).isEqualTo("0");
    sim.runFor(Duration.ofMillis(350));

    CompletableFuture<Optional<Item>> read = world.on("n1", craq -> craq.get(KEY));
    sim.runUntil(read::isDone, Duration.ofSeconds(2));
    assertThatThrownBy(read::join).hasCauseInstanceOf(CraqException.class);

    sim.heal();
    assertThat(get("n1", KEY)).isEqualTo("0");
  }

  @Test
  void onlyTheHeadsClockEndsAnItemAndAnEndedOneStaysAway() {
    start("");
    world.call(CLIENT, craq -> craq.set(KEY, bytes("1"), 0, Expiry.after(Duration.ofMinutes(1))));
    sim.node(member(1)).clock().jumpWall(Duration.ofHours(1));
    assertThat(get(member(1), KEY)).isEqualTo("1");

    sim.node(member(0)).clock().jumpWall(Duration.ofHours(1));
    assertThat(get(member(1), KEY)).isNull();
    sim.node(member(0)).clock().jumpWall(Duration.ofHours(-2));

    world.servers.forEach(node -> assertThat(get(node, KEY)).isNull());
  }

  @Test
  void expiredItemsGoUnreadAndADelayedFlushComesAtItsTime() {
    start("");
    Expiry soon = Expiry.after(Duration.ofSeconds(1));
    for (int i = 0; i < 20; i++) {
      Key key = Key.of("k" + i);
      world.call(CLIENT, craq -> craq.set(key, bytes("v"), 0, soon));
    }
    world.call(CLIENT, craq -> craq.flushAll(Expiry.after(Duration.ofSeconds(6))));

    world.awaitStatus("expired items go", now -> now.chains().get(0).items() == 1);
    assertThat(get(member(0), KEY)).isEqualTo("0");
    world.awaitStatus("the flush comes", now -> now.chains().get(0).items() == 0);
    assertThat(get(member(2), KEY)).isNull();
  }

  @Test
  void aFullDiskRefusesValuesAndEvictsNothing() {
    start("");
    world.store(member(2)).hasSpace = false;
    sim.runFor(Duration.ofMillis(200));

    assertThat(world.call(CLIENT, craq -> craq.set(KEY, bytes("1"))).status())
        .isEqualTo(Status.NO_ROOM);
    assertThat(get(member(2), KEY)).isEqualTo("0");
    assertThat(world.call(CLIENT, craq -> craq.delete(KEY)).isDone()).isTrue();
  }

  @Test
  void theLastCopyStaysUntilAnOperatorAbandonsItAndTokensDoNotRepeat() {
    start("troupe.craq.copies = 1");
    String only = member(0);
    world.servers.forEach(node -> world.call(CLIENT, craq -> craq.drain(node)));
    sim.runFor(Duration.ofSeconds(1));
    long token = world.call(CLIENT, craq -> craq.get(KEY)).orElseThrow().token();
    assertThat(world.call(CLIENT, CraqClient::abandonLostChains).chains().get(0).items()).isOne();

    world.replaceDisk(only);
    CompletableFuture<Optional<Item>> read = world.on(CLIENT, craq -> craq.get(KEY));
    sim.runFor(Duration.ofSeconds(1));
    assertThat(read).as("a lost item is no miss").isNotDone();
    Host emptied = world.replica(only, 0).host;
    Set<String> all = Set.copyOf(world.servers);
    assertThat(emptied.lease().get().damage(all).orElseThrow()).contains("abandon-lost");

    world.call(CLIENT, CraqClient::abandonLostChains);
    assertThat(sim.await(read, CraqWorld.LIMIT)).isEmpty();
    assertThat(emptied.lease().get().damage(all)).isEmpty();
    assertThat(world.call(CLIENT, craq -> craq.set(KEY, bytes("1"))).token()).isGreaterThan(token);
  }

  @Test
  void aFourthNodeTakesItsShareOfChainsHeadsAndTailsAndIsDrainedAgain() {
    start("troupe.craq { chains = 64, copies-at-once = 8 }");
    Cancellable counting = count(Duration.ofMillis(10));

    String fourth = world.addServer();
    CraqStatus status = world.awaitSettled();
    assertThat(status.chainsOn(fourth)).isBetween(40, 56);
    for (int place : new int[] {0, 2}) {
      assertThat(
              status.chains().stream().filter(on -> on.members().get(place).node().equals(fourth)))
          .hasSizeBetween(9, 23);
    }
    world.call(CLIENT, craq -> craq.drain(fourth));
    assertThat(world.awaitSettled().chainsOn(fourth)).isZero();

    assertCounted(counting);
  }

  @Test
  void aNodeWithoutChainsRefusesCallsBeyondItsHeapAndEndsTheOthers() {
    start("troupe.craq { max-waiting-bytes = 2 MiB, call-timeout = 1s }");
    sim.node(CraqWorld.MANAGER).crash();
    sim.node("n1").crash();
    sim.node("n1").restart();

    List<CompletableFuture<Result>> calls =
        Stream.generate(() -> world.on("n1", craq -> craq.set(KEY, new byte[1_000_000])))
            .limit(3)
            .toList();
    sim.runFor(Duration.ofMillis(1_200));

    assertThat(calls)
        .map(
            call ->
                call.handle((done, why) -> ((CraqException) why.getCause()).reason()).getNow(null))
        .containsExactly(Reason.UNAVAILABLE, Reason.UNAVAILABLE, Reason.OVERLOADED);
  }
}
