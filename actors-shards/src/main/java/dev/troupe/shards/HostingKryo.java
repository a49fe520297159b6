package dev.troupe.shards;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.shards.controller.ControllerState;
import dev.troupe.shards.controller.ShardController;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.ShardMessage;

/**
 * The numbers of what a spread store adds to the controller's log and snapshots, which never
 * change.
 */
final class HostingKryo implements KryoModule {
  @Override
  public int firstId() {
    return 70_800;
  }

  @Override
  public int lastId() {
    return 70_849;
  }

  @Override
  public void register(KryoTable table) {
    table.add(70_800, Hosting.class);
    table.add(70_801, Hosting.Health.class);
    table.add(70_802, Hosting.Node.class);
    table.add(70_803, Hosting.Members.class);
    table.add(70_804, Hosting.Settled.class);
    table.add(70_805, ControllerState.class);
    table.add(70_806, ShardController.SavedSpread.class);
    table.add(70_807, ShardMessage.Spread.class);
    table.add(70_808, ShardMessage.Observed.class);
    table.add(70_809, ShardMessage.Retire.class);
    table.add(70_810, ShardMessage.TakeOrder.class);
    table.add(70_811, ShardMessage.Carried.class);
    table.add(70_812, ShardMessage.GetHosting.class);
    table.add(70_813, ShardMessage.Hosted.class);
  }
}
