package dev.troupe.shards;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.shards.node.HostMessage;

/** The numbers of the {@link HostMessage}s, which never change. */
final class HeartbeatKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_900;
  }

  @Override
  public int lastId() {
    return 70_999;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_900, HostMessage.Heartbeat.class);
    table.add(70_901, HostMessage.View.class);
    table.add(70_902, HostMessage.Leader.class);
    table.add(70_903, HostMessage.Usage.class);
  }
}
