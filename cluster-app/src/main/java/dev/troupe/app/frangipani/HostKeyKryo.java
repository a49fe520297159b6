package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the {@link HostKeyKeeper}'s messages and its event, which never change. */
final class HostKeyKryo implements KryoModule {
  @Override
  public int firstId() {
    return 965;
  }

  @Override
  public int lastId() {
    return 969;
  }

  @Override
  public void register(KryoTable table) {
    table.add(965, HostKeyKeeper.Keys.class);
    table.add(966, HostKeyKeeper.Ask.class);
    table.add(967, HostKeyKeeper.Told.class);
    table.add(968, HostKeyKeeper.Restore.class);
    table.add(969, HostKeyKeeper.Restored.class);
  }
}
