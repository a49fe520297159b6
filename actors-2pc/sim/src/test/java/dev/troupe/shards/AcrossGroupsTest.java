package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.bytes;
import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvWatch;
import dev.troupe.raft.kv.Resp;
import dev.troupe.shards.StoreWorld.Ask;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** With three groups, FIRST is in kv, MIDDLE in kv2, and LAST in kv3, which coordinates. */
class AcrossGroupsTest extends StoreScene {

  private CompletableFuture<byte[]> setAll(String node, String value) {
    return world.call(node, command(KvOp.MSET, FIRST, value, MIDDLE, value, LAST, value));
  }

  private List<String> getAll() {
    return StoreWorld.texts(
        world.await(world.call(node(), command(KvOp.MGET, FIRST, MIDDLE, LAST))));
  }

  @Test
  void aRouterDiesAtEachStep_nobodyWaitsLongerThanAFailover() {
    grow("kv2", "kv3");
    for (String step :
        List.of("Prepare kv2 old", "Decide kv3 old", "Commit kv2 new", "Forget kv3 new")) {
      world.await(setAll("n2", "old"));
      pass(100);
      var dying = setAll("n1", "new");
      hold(
          asked ->
              step.startsWith(
                  asked.request().getClass().getSimpleName() + " " + asked.group() + " "),
          () -> {});
      pass(30);
      assertThat(dying.isDone()).isEqualTo(step.endsWith("new"));
      sim.node("n1").crash();
      Duration crashed = sim.now();
      assertThat(getAll()).as(step).containsOnly(step.substring(step.length() - 3));
      assertThat(sim.now().minus(crashed)).isLessThan(Duration.ofMillis(800));
      sim.node("n1").restart();
      pass(1_000);
    }
    List<InDoubt> left = admin(it -> it.inDoubt("kv3"));
    assertThat(left).isEmpty();
  }

  @Test
  void withoutItsCoordinatorAGroupBlocks_untilAnOperatorAborts() {
    grow("kv2");
    var result = setAll("n1", "new");
    hold(Decide.class, () -> world.down.add("kv2"));
    assertThatThrownBy(() -> world.await(result)).hasMessageContaining("UNKNOWN_OUTCOME");
    assertThat(served()).isEqualTo(KEYS.subList(1, 4));
    InDoubt blocked = admin(it -> it.inDoubt("kv")).get(0);
    assertThat(blocked.waitsFor()).containsExactly("kv2");
    world.await(world.admin("n2", it -> it.abort(blocked)));
    pass(500);
    assertThat(served()).isEqualTo(KEYS.subList(0, 5));
  }

  @Test
  void aSessionMovesWithItsShardAndAWatchSeesWhatHappenedElsewhere() {
    grow("kv2");
    String absent = FIRST + "-absent";
    byte[] version =
        KvWatch.version(world.await(world.call("n1", command(KvOp.WATCH, absent))), 1, 0);
    byte[] append = command(KvOp.APPEND, FIRST, "!");
    byte[] reply = world.await(world.numbered("n1", FIRST, false, 1, append));
    call("n1", KvOp.SET, absent, "x");
    call("n1", KvOp.DEL, absent);
    move(FIRST, "kv2");
    world.awaitTransfers();
    world.down.add("kv");
    assertThat(world.await(world.numbered("n2", FIRST, true, 1, append))).isEqualTo(reply);
    assertThat(
            world.await(
                world.call(
                    "n1", KvCommand.encode(KvOp.EXEC, 0, 0, 1, bytes(absent), version, append))))
        .isEqualTo(Resp.NULL);
    assertThat(call("n3", KvOp.GET, FIRST)).containsOnlyOnce("!");
  }

  @Test
  void aWatchSeesAKeyComeAndGoWithinOneTransaction() {
    grow("kv2");
    String absent = FIRST + "-absent";
    byte[] version =
        KvWatch.version(world.await(world.call("n1", command(KvOp.WATCH, absent))), 1, 0);
    world.await(
        world.call(
            "n2",
            KvCommand.encode(
                KvOp.EXEC, command(KvOp.SET, absent, "x"), command(KvOp.DEL, absent, LAST))));
    assertThat(
            world.await(
                world.call("n1", KvCommand.encode(KvOp.EXEC, 0, 0, 1, bytes(absent), version))))
        .isEqualTo(Resp.NULL);
  }

  @Test
  void aCountWaitsForAnAcknowledgedTransaction() {
    grow("kv2");
    var written = world.call("n1", command(KvOp.DEL, FIRST, LAST));
    hold(Commit.class, () -> world.await(written));
    assertThat(call("n2", KvOp.DBSIZE)).isEqualTo(":8");
  }

  /**
   * One connection's pipelines, from the plain store on and while shards move, beside one plain
   * machine.
   */
  @Test
  void everyReplyIsThatOfAPlainStore() {
    KvStateMachine plain = new KvStateMachine();
    Random random = new Random(1);
    Object connection = new Object();
    Map<CompletableFuture<byte[]>, byte[]> replies = new LinkedHashMap<>();
    admin(ShardAdmin::placement);
    sim.schedule(
        Duration.ofMillis(100),
        () -> world.admin("n2", it -> it.join(List.of("kv2", "kv3"), StoreWorld.NODES)));
    for (int round = 0; round < 300; round++) {
      CompletableFuture<byte[]> last = null;
      for (int left = random.nextInt(5); left >= 0; left--) {
        byte[] command = anyCommand(random, 20);
        last = world.submit("n1", new Ask(Call.Kind.WRITE, command, 0, 0, connection));
        replies.put(last, plain.apply(replies.size() + 1, 1, command));
        pass(1);
      }
      world.await(last);
    }
    replies.forEach(
        (reply, wanted) ->
            assertThat(reply.join())
                .asString()
                .isEqualTo(new String(wanted, StandardCharsets.ISO_8859_1)));
    assertThat(world.counts().of("commits over groups")).isGreaterThan(100);
  }

  private static byte[] anyCommand(Random random, int kinds) {
    String a = KEYS.get(random.nextInt(KEYS.size()));
    String b = KEYS.get(random.nextInt(KEYS.size()));
    String value = "" + random.nextInt(10);
    return switch (random.nextInt(kinds)) {
      case 0 -> KvCommand.encode(KvOp.SET, random.nextInt(16), 0, 0, bytes(a), bytes(value));
      case 1, 2 -> command(KvOp.MSET, a, value, b, "x");
      case 3 -> command(KvOp.MSETNX, a, value, b, value);
      case 4 -> command(KvOp.DEL, a, b);
      case 5 -> KvCommand.encode(KvOp.RENAME, random.nextInt(2), 0, 0, bytes(a), bytes(b));
      case 6 -> KvCommand.encode(KvOp.COPY, random.nextInt(2), 0, 0, bytes(a), bytes(b));
      case 7 -> command(KvOp.APPEND, a, value);
      case 8 -> KvCommand.encode(KvOp.INCRBY, 0, 3, 0, bytes(a));
      case 9 ->
          KvCommand.encode(
              KvOp.EXPIRE, KvCommand.ABSOLUTE, (1L << 50) + random.nextInt(9), 0, bytes(a));
      case 10 -> KvCommand.encode(KvOp.TTL, KvCommand.DEADLINE, 0, 0, bytes(a));
      case 11 -> command(KvOp.PERSIST, a);
      case 12 -> command(KvOp.EXISTS, a, b);
      case 13 -> command(KvOp.LCS, a, b);
      case 14, 15 -> command(KvOp.MGET, a, b);
      case 16 -> command(random.nextInt(6) == 0 ? KvOp.FLUSH : KvOp.DBSIZE);
      case 17 -> new byte[] {(byte) random.nextInt(64), 0, (byte) 0x80};
      default ->
          KvCommand.encode(
              KvOp.EXEC, anyCommand(random, 16), anyCommand(random, 16), anyCommand(random, 16));
    };
  }
}
