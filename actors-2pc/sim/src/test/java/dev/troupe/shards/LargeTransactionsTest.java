package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.ReplyWalk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions over two groups that meet a limit, or are larger than a log entry. */
class LargeTransactionsTest extends StoreScene {
  private static final String A = FIRST + "-list";
  private static final String B = LAST + "-list";

  private final Object connection = new Object();

  LargeTransactionsTest() {
    super(List.of(), "troupe.raft { max-command-bytes = 16 KiB, client.request-timeout = 20 s }");
  }

  /** A's group is a participant, and B's coordinates. */
  @BeforeEach
  void divide() {
    grow("kv2");
    move(FIRST, "kv");
    move(LAST, "kv2");
    world.awaitTransfers();
  }

  private CompletableFuture<byte[]> send(byte[] command) {
    StoreWorld.Ask ask = new StoreWorld.Ask(Call.Kind.WRITE, command, 0, 0, connection);
    ask.mayBeLarge = true;
    return world.submit("n1", ask);
  }

  private CompletableFuture<byte[]> exec(Stream<String> lines) {
    return send(
        KvCommand.asAttempt(Said.multi(lines.map(Said::command).toArray(byte[][]::new)), 0));
  }

  private String ask(String line) {
    return Said.shown(world.await(send(Said.command(line))));
  }

  @Test
  void aRefusalInEitherGroupUndoesBoth() {
    for (String refused :
        List.of(
            "setrange " + FIRST + " 1048576 x",
            "setrange " + LAST + " 1048576 x",
            "eval redis.pcall('get','undeclared') 1 " + LAST)) {
      var reply = exec(Stream.of("rpush " + A + " a", refused, "rpush " + B + " b"));
      assertThat(ask("rpush " + A + " next")).isEqualTo(":1");
      assertThat(Said.shown(reply.join())).endsWith("(the transaction is undone)");
      assertThat(ask("del " + A + " " + B)).isEqualTo(":1");
    }
    assertMembersAgree();
  }

  @Test
  void largeOnesRunOnceWhileNodesCrash() {
    for (int round = 1; round <= 6; round++) {
      var reply =
          exec(
              IntStream.range(0, 100)
                  .mapToObj(i -> "rpush " + (i % 2 == 0 ? A : B) + " " + "x".repeat(1000)));
      pass(3 * round);
      String victim = round % 2 == 0 ? "n2" : "n3";
      sim.node(victim).crash();
      world.await(reply);
      sim.node(victim).restart();
      assertThat(List.of(ask("llen " + A), ask("llen " + B))).containsOnly(":" + 50 * round);
    }
    assertThat(ask("exists" + (" " + A).repeat(4000))).isEqualTo(":4000");
    assertThat(ask("rename " + A + " " + B)).isEqualTo("+OK");
    assertMembersAgree();
  }

  @Test
  void aScriptReturnsMoreThanTheCodecOrASessionTakes() {
    String script =
        "local t, s = {}, ('x'):rep(1000):rep(1000) for i = 1, 68 do t[i] = s end t[69] = redis.call('incr', KEYS[1]) return t";
    byte[] reply =
        world.await(send(KvCommand.asAttempt(Said.command(0, "eval", script, "1", A), 0)));
    List<byte[]> items = ReplyWalk.elements(reply);
    assertThat(
            items.stream()
                .map(Said::shown)
                .distinct()
                .toList()
                .equals(List.of("x".repeat(1_000_000), ":1")))
        .isTrue();
    assertThat(ask("incr " + A)).isEqualTo(":2");
  }

  @Test
  void clientsThatRepeatARefusedTransactionStarveNobody() {
    byte[] refused =
        Said.multi(Said.command("lpop " + A), Said.command("setrange " + LAST + " 1048576 x"));
    List<CompletableFuture<byte[]>> repeaters =
        new ArrayList<>(Stream.generate(() -> world.call("n1", refused)).limit(3).toList());
    for (int i = 0; i < 5; i++) {
      var good = exec(Stream.of("rpush " + A + " a", "rpush " + B + " b"));
      for (int others = 0; others < 8 && !good.isDone(); others++) {
        world.await(
            CompletableFuture.anyOf(good, repeaters.get(0), repeaters.get(1), repeaters.get(2)));
        repeaters.replaceAll(one -> one.isDone() ? world.call("n1", refused) : one);
      }
      assertThat(good).isCompleted();
    }
  }
}
