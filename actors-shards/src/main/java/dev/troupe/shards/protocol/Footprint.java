package dev.troupe.shards.protocol;

import dev.troupe.raft.kv.KvFootprint;
import dev.troupe.shards.Shards;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What some operations touch together. */
public final class Footprint {
  /** For each key, whether the bytes of its value are needed. */
  public final Map<RowKey, Boolean> keys = new LinkedHashMap<>(2);

  /** In these slots a script may use keys that it has not declared. */
  public final Set<Integer> slots = new HashSet<>(0);

  public final List<byte[]> digests = new ArrayList<>(0);
  public long shards;
  public boolean writes;
  public boolean numbered;

  /** It has a command on collections, or a group has found one under its keys. */
  public boolean collections;

  public static Footprint of(List<Operation> operations) {
    Footprint all = new Footprint();
    operations.forEach(operation -> all.add(operation, KvFootprint.of(operation.command())));
    return all;
  }

  public void add(Operation operation, KvFootprint command) {
    command.keys().forEach(use -> add(RowKey.of(use.key()), use.readsValue()));
    slots.addAll(command.slots());
    digests.addAll(command.digests());
    collections |= command.isOfCollections();
    if (operation.session() != null) {
      add(operation.session().name(), true);
      numbered = true;
    }
    writes |= numbered || !command.op().isQuery();
  }

  public void add(RowKey key, boolean readsValue) {
    keys.merge(key, readsValue, Boolean::logicalOr);
    shards |= Shards.bit(key.shard());
  }
}
