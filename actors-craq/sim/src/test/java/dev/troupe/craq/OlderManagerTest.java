package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.chain.Journal;
import dev.troupe.craq.store.Rows;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.testkit.sim.JournalCopy;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manager's journal is empty or an earlier copy, while the chain has gone on. */
class OlderManagerTest extends OneChain {
  private static final String IMPATIENT = "troupe.craq.call-timeout = 5s";

  static LongStream seeds() {
    return SimSeeds.upTo(4);
  }

  @Test
  void anEmptyManagerFoundsNoChainsOnANewNodeAndTakesOverTheOldOnes() {
    start("");
    world.replaceDisk(CLIENT);

    assertThat(get(world.addServer(), KEY)).isEqualTo("0");
    world.awaitSettled();
  }

  @Test
  void anOldManagerWaitsForTheMemberThatMayHaveGoneOnAlone() {
    start(IMPATIENT);
    JournalCopy journal = new JournalCopy(sim.node(CLIENT));
    writeWithout("n3", "1");
    writeWithout("n2", "2");
    sim.node("n1").crash();
    returnTo(journal);

    List.of(CLIENT, "n2", "n3").forEach(node -> sim.node(node).restart());

    assertThat(outcomeOfRead("n3")).contains("older than the chains: start n1");
    sim.heal();
    assertThat(get("n3", KEY)).isEqualTo("2");
  }

  @Test
  void aManagerThatWentOnWithAnOldMemberStopsWhenNewerOnesReturnAndDeletesNothing() {
    start(IMPATIENT);
    JournalCopy journal = new JournalCopy(sim.node(CLIENT));
    writeWithout("n3", "1");
    JournalCopy newest = new JournalCopy(sim.node(CLIENT));
    sim.nodes().forEach(SimNode::crash);
    returnTo(journal);
    List.of(CLIENT, "n3").forEach(node -> sim.node(node).restart());
    world.awaitStatus("n3 is alone", now -> now.chainsOn("n1") + now.chainsOn("n2") == 0);

    sim.heal();
    sim.runFor(Duration.ofSeconds(1));

    assertThat(outcomeOfRead("n3")).contains("lacks changes known to n1, n2");
    returnTo(newest);
    world.replaceDisk("n3");
    sim.heal();
    assertThat(get("n3", KEY)).isEqualTo("1");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anOldManagerGivesNoOldValueOrTokenInAnyOrderOfStarts(long seed) {
    start(seed, "");
    SplittableRandom random = new SplittableRandom(seed);
    JournalCopy journal = new JournalCopy(sim.node(CLIENT));
    String old = member(random.nextInt(3));
    writeWithout(old, "1");
    if (random.nextBoolean()) {
      writeWithout(member(random.nextInt(2)), "1");
    }
    long epoch = world.chain(0).epoch();
    long token = token();
    sim.nodes().forEach(SimNode::crash);
    returnTo(journal);

    sim.node(old).restart();
    CompletableFuture<Optional<Item>> read = world.on(old, craq -> craq.get(KEY));
    sim.nodes()
        .forEach(node -> sim.schedule(Duration.ofMillis(random.nextInt(2_000)), node::restart));

    assertThat(text(sim.await(read, CraqWorld.LIMIT))).isEqualTo("1");
    sim.heal();
    assertThat(world.awaitSettled().chains().get(0).epoch()).isGreaterThan(epoch);
    set(CLIENT, KEY, "2");
    assertThat(token()).isGreaterThan(token);
  }

  private long token() {
    return world.call(CLIENT, craq -> craq.get(KEY)).orElseThrow().token();
  }

  private void writeWithout(String node, String value) {
    sim.node(node).crash();
    set(CLIENT, KEY, value);
  }

  /** The server beside the manager forgets too, as when their whole folder goes back. */
  private void returnTo(JournalCopy journal) {
    journal.restore();
    world.store(CLIENT).tamper(Rows.IDENTITY, OlderManagerTest::withoutChains);
    sim.runFor(Duration.ofMillis(100));
  }

  private static byte[] withoutChains(byte[] identity) {
    KryoCodec codec = KryoCodec.of(new CraqKryo());
    long storage = ((Journal.Identity) codec.fromBytes(identity)).storage();
    return codec.toBytes(new Journal.Identity(storage, 0, 0, Optional.empty()));
  }

  private String outcomeOfRead(String node) {
    return world.call(
        node, craq -> craq.get(KEY).handle((item, e) -> e == null ? text(item) : e.getMessage()));
  }
}
