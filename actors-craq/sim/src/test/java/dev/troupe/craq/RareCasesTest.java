package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.chain.Journal.Identity;
import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.AskVersion;
import dev.troupe.craq.protocol.CraqMessage.Fetched;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Reply;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.CraqMessage.ToServer;
import dev.troupe.craq.protocol.CraqMessage.Version;
import dev.troupe.craq.store.Rows;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Cases that random runs seldom reach, or whose cost they do not judge. */
class RareCasesTest extends OneChain {
  @Test
  void aMemberThatReturnsFetchesOnlyWhatHasChanged() {
    startWithItems("");
    String away = member(1);
    sim.runFor(Duration.ofMillis(10));
    sim.node(away).pause();
    set(CLIENT, Key.of("k10"), "other");
    set(CLIENT, Key.of("k200"), "new");
    world.call(CLIENT, craq -> craq.touch(Key.of("k30"), Expiry.after(Duration.ofHours(1))));
    Stream.of("k0", "k9").forEach(key -> world.call(CLIENT, craq -> craq.delete(Key.of(key))));
    List<String> fetched = new ArrayList<>();
    world.carries =
        sent -> {
          if (sent.message() instanceof Fetched got && got.page().isPresent()) {
            got.page().get().entries().forEach(entry -> fetched.add(entry.key().toString()));
          }
          return true;
        };

    sim.node(away).resume();
    world.awaitSettled();

    assertThat(fetched).containsExactlyInAnyOrder("k0", "k10", "k200", "k30", "k9");
    assertHasAllItems(away);
  }

  @Test
  void theItemsThatAMemberHasKeptOutlastACrashAfterItsReturn() {
    startWithItems("troupe.craq.write-buffer-bytes = 1 MiB");
    String away = member(1);
    sim.node(away).pause();
    set(CLIENT, KEY, "1");
    sim.node(away).resume();
    world.awaitSettled();
    long epoch = world.chain(0).epoch();

    sim.node(away).crash();
    sim.node(away).restart();
    sim.runFor(Duration.ofMillis(200));

    assertThat(world.chain(0).epoch()).isEqualTo(epoch);
    assertHasAllItems(away);
  }

  @Test
  void aMemberWhoseKeptItemsAreDamagedCopiesThemAnew() {
    startWithItems("troupe.craq.sweep-every = 1h");
    String away = member(1);
    sim.node(away).pause();
    set(CLIENT, KEY, "1");
    world.store(away).damaged = Rows.key(0, Key.of("k30"));

    sim.node(away).resume();
    world.awaitSettled();

    assertThat(world.store(away).damaged).isNull();
    assertHasAllItems(away);
  }

  @Test
  void anIncrementCountsOnceIfItsRepeatMeetsAHeadThatHasJoinedSince() {
    start("");
    String head = member(0);
    world.carries = sent -> !(sent.message() instanceof Reply reply && reply.chain() == 0);
    CompletableFuture<Result> call = world.on(CLIENT, craq -> craq.increment(KEY, 1));
    sim.runFor(Duration.ofMillis(20));
    world.replaceDisk(head);
    sim.runUntil(() -> !member(0).equals(head), CraqWorld.LIMIT);
    world.awaitSettled();
    assertThat(member(0)).isEqualTo(head);

    world.carries = sent -> true;

    assertThat(sim.await(call, CraqWorld.LIMIT).number()).isOne();
    assertThat(get(CLIENT, KEY)).isEqualTo("1");
  }

  @Test
  void aNewTailReadsWhatTheOldOneHasCommittedBeforeItHearsItsPredecessor() {
    start("");
    String middle = member(1);
    world.carries = sent -> !(sent.message() instanceof Ack);
    set(CLIENT, KEY, "1");
    world.carries = sent -> !(sent.message() instanceof Ack || sent.message() instanceof Poll);
    sim.node(member(2)).crash();
    sim.runUntil(() -> world.replica(middle, 0).reader.isTail(), CraqWorld.LIMIT);

    assertThat(get(middle, KEY)).isEqualTo("1");
  }

  @Test
  void aFullStoreIsCompactedOnceAndAgainAfterADelete() {
    start("");
    SimStore store = world.store(member(1));
    sim.runFor(Duration.ofMillis(200));
    store.hasSpace = false;
    sim.runFor(Duration.ofSeconds(1));
    assertThat(store.compactions).isOne();

    world.call(CLIENT, craq -> craq.delete(KEY));
    sim.runFor(Duration.ofSeconds(1));

    assertThat(store.compactions).isEqualTo(2);
  }

  @Test
  void aFullDiskThatIsReplacedNoLongerRefusesValues() {
    start("");
    String full = member(2);
    world.store(full).hasSpace = false;
    sim.runFor(Duration.ofMillis(200));

    world.replaceDisk(full);
    sim.runFor(Duration.ofMillis(500));
    world.awaitSettled();

    assertThat(world.chain(0).has(full)).isTrue();
    set(CLIENT, KEY, "1");
  }

  @Test
  void nodesThatHaveSeenANewerConfigurationThanTheManagerGetNoLease() {
    start("");
    world.call(CLIENT, craq -> craq.undrain("n1"));
    sim.runFor(Duration.ofMillis(100));
    KryoCodec codec = KryoCodec.of(new CraqKryo());
    sim.nodes().forEach(SimNode::crash);
    for (String node : world.servers) { // as if the manager had lost its last event
      world
          .store(node)
          .tamper(
              Rows.IDENTITY,
              bytes -> {
                Identity was = (Identity) codec.fromBytes(bytes);
                return codec.toBytes(
                    new Identity(
                        was.storage(), was.cluster(), was.version() + 1, Optional.empty()));
              });
    }

    sim.heal();
    CompletableFuture<Optional<Item>> read = world.on(CLIENT, craq -> craq.get(KEY));
    sim.runFor(Duration.ofSeconds(2));

    assertThat(read).isNotDone();
  }

  @Test
  void dirtyReadsShareAQueryButNoneThatHasLeftBeforeThem() {
    start("troupe.craq { lease = 1200ms, repeat-after = 1s }");
    List<String> queries = new ArrayList<>();
    world.carries =
        sent ->
            sent.message() instanceof AskVersion
                ? queries.add(sent.from())
                : !(sent.message() instanceof Ack);
    world.waits =
        sent ->
            Duration.ofMillis(
                sent.message() instanceof Version
                    ? 50
                    : carriesWrites(sent) || sent.message() instanceof Poll ? 8 : 0);
    CompletableFuture<Result> write = world.on(CLIENT, craq -> craq.set(KEY, bytes("1")));
    sim.runFor(Duration.ofMillis(8));
    CompletableFuture<Optional<Item>> early = world.on(member(0), craq -> craq.get(KEY));
    sim.await(write, CraqWorld.LIMIT);

    List<CompletableFuture<Optional<Item>>> late =
        Stream.generate(() -> world.on(member(0), craq -> craq.get(KEY))).limit(20).toList();

    assertThat(text(sim.await(early, CraqWorld.LIMIT))).isEqualTo("0");
    assertThat(late).map(read -> text(sim.await(read, CraqWorld.LIMIT))).containsOnly("1");
    assertThat(queries).hasSizeBetween(2, 3);
  }

  @Test
  void aBatchIsForwardedWhileTheOneBeforeItIsNotCommitted() {
    start("");
    String tail = member(2);
    long committed = world.replica(tail, 0).log.committed();
    world.carries = sent -> !(carriesWrites(sent) && sent.to().equals(tail));

    for (int batch = 0; batch < 3; batch++) {
      var unused = world.on(CLIENT, craq -> craq.increment(KEY, 1));
      sim.runFor(Duration.ofMillis(20));
    }

    assertThat(world.replica(member(1), 0).log.durable()).isEqualTo(committed + 3);
    assertThat(world.replica(tail, 0).log.committed()).isEqualTo(committed);
  }

  @Test
  void aMemberThatMissesAnEpochKeepsFewBytesOfIt() {
    start("");
    String head = member(0);
    sim.node(member(2)).crash();
    sim.runFor(Duration.ofMillis(250));
    world.carries = sent -> !(sent.message() instanceof ToServer && sent.to().equals(head));
    sim.runUntil(() -> world.chain(0).members().size() == 2, CraqWorld.LIMIT);

    for (int i = 0; i < 5; i++) {
      var unused = world.on(CLIENT, craq -> craq.set(KEY, new byte[200_000]));
    }
    sim.runFor(Duration.ofMillis(300));

    assertThat(world.replica(head, 0).early.stream().mapToLong(ToMember::size).sum())
        .isBetween(1_000_000L, 1_300_000L);
  }

  private void startWithItems(String settings) {
    start(settings);
    IntStream.range(0, 40).forEach(key -> set(CLIENT, Key.of("k" + key), "value"));
  }

  private void assertHasAllItems(String node) {
    assertThat(world.chain(0).has(node)).isTrue();
    assertThat(world.store(node).items(0))
        .hasSizeGreaterThanOrEqualTo(40)
        .isEqualTo(world.store(member(0)).items(0));
  }
}
