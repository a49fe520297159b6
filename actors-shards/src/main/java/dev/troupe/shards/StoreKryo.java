package dev.troupe.shards;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.node.SentinelPeers;
import dev.troupe.shards.node.StoreReport;
import dev.troupe.shards.node.SubscriberCount;

/** The numbers of what the store's nodes tell each other beside Raft, which never change. */
final class StoreKryo implements KryoModule {
  @Override
  public int firstId() {
    return 695;
  }

  @Override
  public int lastId() {
    return 699;
  }

  @Override
  public void register(KryoTable table) {
    table.add(695, StoreReport.Ask.class);
    table.add(696, StoreReport.class);
    table.add(697, StoreReport.Serving.class);
    table.add(698, KvUsage.Figures.class);
    table.continueIn(70_880, 70_899);
    table.add(70_880, SubscriberCount.Ask.class);
    table.add(70_881, SubscriberCount.Counts.class);
    table.add(70_890, SentinelPeers.Ask.class);
    table.add(70_891, SentinelPeers.Listening.class);
  }
}
