package dev.troupe.shards;

import static dev.troupe.shards.StoreWorld.bytes;
import static dev.troupe.shards.StoreWorld.command;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Call;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.Slots;
import dev.troupe.shards.StoreWorld.Ask;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Commands about all keys, narrowed to the shards that a node has for clients of Redis Cluster. */
class SomeSlotsTest extends StoreScene {

  private byte[] within(long shards, byte[] command) {
    Call.Kind kind = KvCommand.op(command).isQuery() ? Call.Kind.READ : Call.Kind.WRITE;
    Ask ask = new Ask(kind, command, 0, 0, new Object());
    ask.slots = slot -> Shards.has(shards, Shards.ofSlot(slot));
    return world.await(world.submit(node(), ask));
  }

  private static List<String> keysIn(long shards) {
    return KEYS.stream().filter(key -> Shards.has(shards, shardOf(key))).toList();
  }

  private List<String> scan(long shards, Runnable betweenPages) {
    List<String> found = new ArrayList<>();
    long cursor = 0;
    do {
      List<byte[]> page =
          ReplyWalk.elements(within(shards, KvCommand.encode(KvOp.SCAN, 0, cursor, 1)));
      cursor = Long.parseLong(StoreWorld.text(page.get(0)));
      found.addAll(StoreWorld.texts(page.get(1)));
      betweenPages.run();
    } while (cursor != 0);
    return found;
  }

  @Test
  void eachQueryTellsOfTheseShardsAlone() {
    grow("kv2", "kv3");
    LongStream.concat(LongStream.of(0, 1, Long.MIN_VALUE, Shards.ALL), new Random(1).longs(3))
        .forEach(
            shards -> {
              List<String> keys = keysIn(shards);
              assertThat(StoreWorld.text(within(shards, command(KvOp.DBSIZE))))
                  .isEqualTo(":" + keys.size());
              assertThat(StoreWorld.texts(within(shards, command(KvOp.KEYS, "*"))))
                  .containsExactlyInAnyOrderElementsOf(keys);
              assertThat(scan(shards, () -> {})).isEqualTo(keys);
              assertThat(StoreWorld.text(within(shards, command(KvOp.RANDOMKEY))))
                  .isIn(keys.isEmpty() ? List.of("") : keys);
            });
  }

  @Test
  void aScanMissesNothingWhileShardsMove() {
    grow("kv2");
    long lowerHalf = 0xffff_ffffL;
    List<String> keys = keysIn(lowerHalf);
    Random random = new Random(1);
    Runnable moveOne =
        () -> move(keys.get(random.nextInt(keys.size())), Shards.group(random.nextInt(1, 3)));
    assertThat(scan(lowerHalf, moveOne)).isEqualTo(keys);
  }

  @Test
  void aFlushEmptiesTheseShardsAlone() {
    grow("kv2", "kv3");
    long some = Shards.bit(shardOf(FIRST)) | Shards.bit(shardOf(LAST));
    assertThat(StoreWorld.text(within(0, command(KvOp.FLUSH)))).isEqualTo("+OK");
    assertThat(StoreWorld.text(within(some, command(KvOp.FLUSH)))).isEqualTo("+OK");
    assertThat(scan(Shards.ALL, () -> {})).isEqualTo(keysIn(~some));
  }

  @Test
  void aSlotsKeysAreCountedAndListedAtItsGroup() {
    grow("kv2");
    call("n1", KvOp.MSET, LAST + "2", "", LAST + "3", "");
    int slot = Slots.of(bytes(LAST));
    byte[] space = ByteBuffer.allocate(Integer.BYTES).putInt(1_000).array();
    assertThat(
            StoreWorld.text(within(Shards.ALL, KvCommand.encode(KvOp.COUNT_IN_SLOT, 0, slot, 0))))
        .isEqualTo(":3");
    assertThat(
            StoreWorld.texts(
                within(Shards.ALL, KvCommand.encode(KvOp.KEYS_IN_SLOT, 0, slot, 2, space))))
        .hasSize(2)
        .isSubsetOf(LAST, LAST + "2", LAST + "3");
  }
}
