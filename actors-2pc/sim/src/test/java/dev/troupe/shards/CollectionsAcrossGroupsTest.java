package dev.troupe.shards;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvWatch;
import dev.troupe.raft.kv.events.FeedPage;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Activate;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Install;
import dev.troupe.shards.protocol.ShardMessage.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections that are larger than a log entry, in transactions and in moving shards. */
class CollectionsAcrossGroupsTest extends StoreScene {
  private static final String A = FIRST + "-list";
  private static final String B = LAST + "-list";

  CollectionsAcrossGroupsTest() {
    super(List.of(), "troupe.raft.snapshot.log-bytes = 1 MiB");
  }

  private String ask(byte[] command) {
    return Said.shown(world.await(world.call(node(), command)));
  }

  private String ask(String line) {
    return ask(Said.command(line));
  }

  /** A's group is a participant, and B's coordinates. */
  private void divide() {
    grow("kv2");
    move(FIRST, "kv");
    move(LAST, "kv2");
    world.awaitTransfers();
  }

  /** Twenty items of 100 kB, and one at each end. */
  private void fill(String key) {
    world.until(
        "the store serves", () -> world.call(node(), Said.command("llen " + key)), any -> true);
    ask("rpush " + key + " first");
    IntStream.range(0, 20).forEach(i -> ask("rpush " + key + " " + i + "x".repeat(100_000)));
    ask("rpush " + key + " last");
  }

  private List<String> items(String key) {
    return IntStream.range(0, 23).mapToObj(i -> ask("lindex " + key + " " + i)).toList();
  }

  @Test
  void longListsTakePartInTransactionsWithoutTravelling() {
    divide();
    fill(A);
    fill(B);
    assertThat(ask("lmove " + A + " " + B + " right left")).isEqualTo("last");
    assertThat(ask("lmove " + B + " " + A + " right left")).isEqualTo("last");
    assertThat(ask("lmpop 3 " + B + "-none " + A + " " + B + " left count 2"))
        .isEqualTo(A + " last first");
    assertThat(
            ask(
                Said.multi(
                    Said.command("lpush " + A + " a"),
                    Said.command("lpop " + A),
                    Said.command("lpop " + B))))
        .isEqualTo("a last");
    ask(Said.multi(Said.command("expire " + A + " 100"), Said.command("set " + LAST + " v")));
    assertThat(List.of(ask("llen " + A), ask("llen " + B), ask("ttl " + A)))
        .containsExactly(":20", ":21", ":100");
    assertThat(ask("rename " + A + " " + B)).contains("over the limit", "not executed");
    assertMembersAgree();
  }

  @Test
  void aLongListMovesWholeAlthoughItsPageComesAgain() {
    divide();
    fill(A);
    List<String> all = items(A);
    ask(Said.command(3, "sadd", A, "other", "database"));
    List<Asked> pages = new ArrayList<>();
    Asked activation =
        hold(
            asked -> {
              if (asked.request() instanceof Install) {
                pages.add(asked);
              }
              return asked.request() instanceof Activate;
            },
            () -> move(FIRST, "kv2"));
    Asked page = pages.get(0);
    StoreWorld.Ask again =
        new StoreWorld.Ask(Call.Kind.WRITE, page.call().payload(), 0, 0, new Object());
    release(new Asked(page.node(), page.group(), page.request(), again, page.client()));
    pass(100);
    release(activation);
    world.awaitTransfers();
    assertThat(items(A).equals(all)).isTrue();
    assertThat(ask(Said.command(3, "smembers", A))).isEqualTo("other database");
    assertMembersAgree();
  }

  @Test
  void aKeyWhoseDeadlineComesBeforeTheCommitIsThereForIt() {
    divide();
    ask("rpush " + A + " old");
    ask("pexpire " + A + " 150");
    byte[] renewal =
        Said.multi(
            Said.command("rpush " + A + " new"),
            Said.command("persist " + A),
            Said.command("rpush " + B + " b"));
    Asked commit = hold(Commit.class, () -> assertThat(world.call("n1", renewal)).isNotDone());
    pass(190);
    restartAll();
    release(commit);
    assertThat(
            Said.shown(
                world.until(
                    "it is served",
                    () -> world.call("n2", Said.command("lrange " + A + " 0 -1")),
                    any -> true)))
        .isEqualTo("old new");
  }

  @Test
  void aFailedWatchHasNoEffectAndLeavesTheDeadline() {
    divide();
    byte[] versions = world.await(world.call("n1", StoreWorld.command(KvOp.WATCH, LAST)));
    append(LAST);
    ask("rpush " + A + " old");
    ask("expire " + A + " 100");
    byte[] exec =
        KvCommand.encode(
            KvOp.EXEC,
            0,
            0,
            1,
            StoreWorld.bytes(LAST),
            KvWatch.version(versions, 1, 0),
            Said.command("rpush " + A + " new"));
    List<String> replies = pipeline(List.of(exec, Said.command("rpush " + A + " next")));
    assertThat(replies).containsExactly("_\r\n", ":2\r\n");
    assertThat(List.of(ask("lrange " + A + " 0 -1"), ask("ttl " + A)))
        .containsExactly("old next", ":100");
  }

  @Test
  void flushdbEmptiesOneDatabaseInAllGroups() {
    divide();
    Stream.of(A, B)
        .forEach(
            key ->
                IntStream.of(1, 2)
                    .forEach(database -> ask(Said.command(database, "hset", key, "f", "v"))));
    assertThat(ask(Said.command(1, "flushdb"))).isEqualTo("+OK");
    assertThat(IntStream.range(0, 3).mapToObj(database -> ask(Said.command(database, "dbsize"))))
        .containsExactly(":10", ":0", ":2");
  }

  @Test
  void idleWorkersWriteNothingAndAreServedAtOnce() {
    divide();
    SimulatedHubs hubs = new SimulatedHubs(world);
    pass(1_000);
    List<Asked> writes = new ArrayList<>();
    world.onAsked =
        asked -> {
          if (asked.call().kind() != Call.Kind.READ) {
            writes.add(asked);
          }
          asked.send();
        };
    byte[] pop = Said.command("brpop " + A + " " + B + " 0");
    List<CompletableFuture<byte[]>> workers =
        Stream.generate(() -> hubs.block("n2", pop, false)).limit(3).toList();
    pass(11_000);
    assertThat(writes).isEmpty();
    ask("lpush " + B + " 1 2");
    pass(300);
    assertThat(
            workers.stream().map(worker -> worker.isDone() ? Said.shown(worker.join()) : "waits"))
        .containsExactly(B + " 1", B + " 2", "waits");
  }

  @Test
  void aPopOutlivesItsTimeoutWhileItsOutcomeIsOpen() {
    divide();
    CompletableFuture<byte[]> pop =
        new SimulatedHubs(world).block("n1", Said.command("blpop " + B + " 1"), false);
    pass(300);
    Asked attempt =
        hold(
            asked -> asked.request() instanceof Write && asked.node().equals("n1"),
            () -> assertThat(world.call("n2", Said.command("rpush " + B + " late"))).isNotDone());
    pass(3_000);
    assertThat(pop).isNotDone();
    release(attempt);
    assertThat(Said.shown(world.await(pop))).isEqualTo(B + " late");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void pipelinesOverGroupsAreAnsweredAsByOneMachine(long seed) {
    divide();
    Random random = new Random(seed);
    KvStateMachine one = new KvStateMachine();
    long index = 0;
    for (int round = 0; round < 40; round++) {
      List<byte[]> commands =
          Stream.generate(
                  () ->
                      random.nextInt(4) > 0
                          ? any(random)
                          : Said.multi(any(random), any(random), any(random)))
              .limit(1 + random.nextInt(12))
              .toList();
      List<String> expected = new ArrayList<>();
      for (byte[] command : commands) {
        expected.add(new String(one.apply(++index, 1, command), ISO_8859_1));
      }
      assertThat(pipeline(commands)).as("round %d", round).isEqualTo(expected);
    }
    assertMembersAgree();
  }

  private static byte[] any(Random random) {
    List<String> forms =
        List.of(
            "rpush L e e",
            "lpush L e",
            "lpop L",
            "lrange L 0 -1",
            "lmove L L left right",
            "rpoplpush L K",
            "lmpop 2 L K left count 2",
            "sadd S e e",
            "smove S K e",
            "smove S S e",
            "smembers S",
            "sunionstore S S S",
            "spop S",
            "del K K",
            "type K",
            "exists K K",
            "copy K K2 replace",
            "zadd Z 1 e",
            "zmpop 2 Z Z min",
            "zunionstore Z 2 Z S",
            "zrange Z 0 -1 withscores",
            "get K",
            "rename K K");
    List<String> words = new ArrayList<>();
    for (String word : forms.get(random.nextInt(forms.size())).split(" ", -1)) {
      String type =
          word.startsWith("K")
              ? "LSZ".substring(random.nextInt(3)).substring(0, 1) + word.substring(1)
              : word;
      words.add(
          word.equals("e")
              ? "e" + random.nextInt(5)
              : type.matches("[LSZ]2?") ? (random.nextBoolean() ? FIRST : LAST) + type : word);
    }
    return Said.command(0, words.toArray(String[]::new));
  }

  private List<String> pipeline(List<byte[]> commands) {
    Object source = new Object();
    List<CompletableFuture<byte[]>> replies =
        commands.stream()
            .map(
                command ->
                    world.submit("n1", new StoreWorld.Ask(Call.Kind.WRITE, command, 0, 0, source)))
            .toList();
    return replies.stream().map(reply -> new String(world.await(reply), ISO_8859_1)).toList();
  }

  /** Seed 1 found that a group dropped the message of its first transaction as too old. */
  @Test
  void theFirstTransactionOfAGroupPublishes() {
    divide();
    ask(Said.multi(Said.command("publish " + A + " one"), Said.command("publish " + B + " two")));
    pass(100); // the client does not wait for the participant

    assertThat(
            Stream.of("kv", "kv2")
                .map(
                    group ->
                        FeedPage.of(world.await(world.call("n1", FeedPage.query(group, 0))))
                            .events())
                .flatMap(List::stream)
                .map(event -> new String(event.message(), ISO_8859_1)))
        .containsExactly("one", "two");
  }
}
