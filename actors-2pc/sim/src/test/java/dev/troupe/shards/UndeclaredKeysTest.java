package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.command;
import static dev.troupe.shards.StoreWorld.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.shards.StoreWorld.Ask;
import dev.troupe.shards.StoreWorld.Asked;
import dev.troupe.shards.protocol.ShardMessage.Commit;
import dev.troupe.shards.protocol.ShardMessage.Decide;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts that use other keys with the hash tags of KEYS. FIRST is in kv, and LAST in kv2. */
@Tag("slow")
class UndeclaredKeysTest extends StoreScene {
  private static final int SAME_SLOT = Revision.REACHES_SLOTS.flag();
  private static final String COUNT_ALL =
      "local sum = 0 for _, key in ipairs(KEYS) do sum = sum + redis.call('incr', key .. ':n') end return sum";

  @BeforeEach
  void twoGroups() {
    grow("kv2");
  }

  private String run(byte[] command) {
    return StoreWorld.text(world.await(world.call("n1", command)));
  }

  @Test
  void inOneGroupInASessionAndOverGroups() {
    assertThat(run(script(SAME_SLOT, COUNT_ALL, 1, FIRST))).isEqualTo(":1");
    for (String session : List.of(FIRST, LAST)) {
      world.await(world.numbered("n2", session, false, 1, script(SAME_SLOT, COUNT_ALL, 1, FIRST)));
    }
    assertThat(run(script(SAME_SLOT, COUNT_ALL, 2, FIRST, LAST))).isEqualTo(":5");
    assertThat(call("n3", KvOp.GET, FIRST + ":n")).isEqualTo("4");
    assertThat(call("n3", KvOp.GET, LAST + ":n")).isEqualTo("1");
    assertMembersAgree();
  }

  @Test
  void anotherSlotIsRefused_andAnEntryOfRevision2ReachesOnlyKeys() {
    assertThat(run(script(SAME_SLOT, "return redis.call('get', ARGV[1])", 1, FIRST, MIDDLE)))
        .contains("only the keys in KEYS and others with their hash tags");
    assertThat(run(script(0, "return redis.pcall('incr', KEYS[1] .. ':n')", 1, FIRST)))
        .isEqualTo("-ERR in a store of several groups a script reaches only the keys in KEYS");
  }

  @Test
  void aKeyNamesTheNextOne_andTheAttemptsLeaveNothing() {
    call("n1", KvOp.MSET, FIRST + ":1", FIRST + ":2", FIRST + ":2", "end");
    String source =
        "redis.call('incr', KEYS[2] .. ':n') return redis.call('getdel', redis.call('get', KEYS[1] .. ':1') or KEYS[1])";
    assertThat(run(script(SAME_SLOT, source, 2, FIRST, LAST))).isEqualTo("end");
    assertThat(call("n2", KvOp.GET, LAST + ":n")).isEqualTo("1");
    assertThat(call("n2", KvOp.EXISTS, FIRST + ":2")).isEqualTo(":0");
    checkAll();
  }

  @Test
  void aScriptReadsTheValueOfAKeyThatItsTransactionOnlyNames() {
    call("n1", KvOp.SET, FIRST + ":n", "41");
    byte[] exec =
        KvCommand.encode(
            KvOp.EXEC,
            command(KvOp.EXISTS, FIRST + ":n", LAST),
            script(SAME_SLOT, COUNT_ALL, 1, FIRST));
    assertThat(StoreWorld.texts(world.await(world.call("n1", exec)))).containsExactly(":2", ":42");
  }

  @Test
  void aScriptWaitsForATransactionThatHoldsItsUndeclaredKey() {
    var written = world.call("n2", command(KvOp.MSET, FIRST + ":n", "10", LAST, "x"));
    Asked commit = hold(Commit.class, () -> world.await(written));
    var counted = world.call("n1", script(SAME_SLOT, COUNT_ALL, 1, FIRST));
    pass(80);
    assertThat(counted).isNotDone();
    release(commit);
    assertThat(StoreWorld.text(world.await(counted))).isEqualTo(":11");
  }

  @Test
  void undeclaredKeysAreFoundAfterTheirShardHasMoved() {
    run(script(SAME_SLOT, COUNT_ALL, 2, FIRST, LAST));
    move(FIRST, "kv2");
    move(LAST, "kv");
    assertThat(run(script(SAME_SLOT, COUNT_ALL, 2, FIRST, LAST))).isEqualTo(":4");
    world.awaitTransfers();
    assertThat(run(script(SAME_SLOT, COUNT_ALL, 2, FIRST, LAST))).isEqualTo(":6");
  }

  /**
   * Each attempt names another key, so no transaction over both groups could ever have them all.
   */
  @Test
  void aPipelineOfScriptsThatDrawTheirKeysGetsThrough() {
    String source = "return redis.call('incr', KEYS[1] .. math.random(1000000000))";
    List<CompletableFuture<byte[]>> replies = new ArrayList<>();
    Object connection = new Object();
    Ask first = new Ask(Call.Kind.WRITE, command(KvOp.DEL, FIRST, LAST), 0, 0, connection);
    var deleted = world.submit("n1", first);
    Asked before = hold(Decide.class, () -> {}); // the scripts gather behind it
    for (String key : List.of(FIRST, LAST, FIRST, LAST)) {
      replies.add(
          world.submit(
              "n1", new Ask(Call.Kind.WRITE, script(SAME_SLOT, source, 1, key), 0, 0, connection)));
    }
    release(before);
    world.await(deleted);
    assertThat(replies.stream().map(world::await).map(StoreWorld::text)).containsOnly(":1");
    assertThat(call("n2", KvOp.DBSIZE)).isEqualTo(":" + (KEYS.size() - 2 + 4));
  }
}
