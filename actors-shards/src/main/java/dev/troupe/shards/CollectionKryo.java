package dev.troupe.shards;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoLengths;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.Fragment;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.ListValue;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import dev.troupe.raft.kv.value.StreamValue;
import dev.troupe.shards.group.TrialRules;
import dev.troupe.shards.protocol.ShardMessage;

/** The numbers of what collections add to the groups' logs and snapshots, which never change. */
final class CollectionKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_850;
  }

  @Override
  public int lastId() {
    return 70_879;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_850, ListValue.class, new AsFragment<>());
    table.add(70_851, SetValue.class, new AsFragment<>());
    table.add(70_852, SortedSetValue.class, new AsFragment<>());
    table.add(70_853, HashValue.class, new AsFragment<>());
    table.add(70_854, StreamValue.class, new AsFragment<>());
    table.add(70_855, ShardMessage.HoldsCollections.class);
    table.add(70_856, ShardMessage.Trial.class);
    table.add(70_857, ShardMessage.Tried.class);
    table.add(70_858, ShardMessage.Effect.class);
    table.add(70_859, ShardMessage.DecideTried.class);
    table.add(70_860, TrialRules.Held.class);
    table.add(70_861, ShardMessage.ReadElements.class);
    table.add(70_862, ShardMessage.Elements.class);
    table.add(70_863, ShardMessage.InstallElements.class);
  }

  private static final class AsFragment<T extends Aggregate> extends Serializer<T> {
    @Override
    public void write(Kryo kryo, Output output, T value) {
      byte[] bytes = Fragment.whole(value).toBytes();
      output.writeVarInt(bytes.length, true);
      output.writeBytes(bytes);
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> type) {
      int length = input.readVarInt(true);
      KryoLengths.check(input, length, 1);
      return Fragment.fromBytes(input.readBytes(length))
          .map(Fragment::value)
          .filter(type::isInstance)
          .map(type::cast)
          .orElseThrow(() -> new KryoFormatException("no " + type.getSimpleName()));
    }
  }
}
