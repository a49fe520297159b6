package dev.troupe.bench.peer;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** {@link Tally} as the state of a {@link RaftBehavior}. */
record TypedTally(long count, long checksum) {
  record Add(byte[] command) implements RaftRequest<byte[]> {}

  record Get() implements RaftRequest<byte[]> {}

  static final RaftBehavior<TypedTally> BEHAVIOR =
      RaftBehavior.of("tally", new TypedTally(0, 0))
          .onCommand(Add.class, TypedTally::add)
          .onQuery(Get.class, (tally, get) -> tally.answer(tally.checksum()));

  static final String SETTINGS =
      """
      troupe.kryo.modules.tally = "%s"
      pekko.actor.serialization-bindings { "%s" = troupe-kryo, "%s" = troupe-kryo }
      """
          .formatted(Ids.class.getName(), RaftRequest.class.getName(), TypedTally.class.getName());

  private RaftEffect<TypedTally, byte[]> add(Add add) {
    CRC32C crc = new CRC32C();
    crc.update(add.command());
    TypedTally next = new TypedTally(count + 1, 31 * checksum + crc.getValue());
    return RaftEffect.of(next, next.answer(ByteBuffer.wrap(add.command()).getLong()));
  }

  private byte[] answer(long second) {
    return ByteBuffer.allocate(Tally.ANSWER).putLong(count).putLong(second).array();
  }

  /** Registers the state and the requests with the serializer. */
  public static final class Ids implements KryoModule {
    @Override
    public int firstId() {
      return 9650;
    }

    @Override
    public int lastId() {
      return 9652;
    }

    @Override
    public void register(KryoTable table) {
      table.add(9650, TypedTally.class);
      table.add(9651, Add.class);
      table.add(9652, Get.class);
    }
  }
}
