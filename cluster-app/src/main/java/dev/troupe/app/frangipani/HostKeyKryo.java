package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the {@link HostKeyKeeper}'s messages and its event, for life. */
public final class HostKeyKryo implements KryoModule {
  @Override
  public int firstId() {
    return 930;
  }

  @Override
  public int lastId() {
    return 934;
  }

  @Override
  public void register(KryoTable table) {
    table.add(930, HostKeyKeeper.Keys.class);
    table.add(931, HostKeyKeeper.Ask.class);
    table.add(932, HostKeyKeeper.Told.class);
  }
}
