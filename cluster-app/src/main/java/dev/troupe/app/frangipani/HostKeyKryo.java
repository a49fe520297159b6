package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the {@link HostKeyKeeper}'s messages and its event, for life. */
final class HostKeyKryo implements KryoModule {
  @Override
  public int firstId() {
    return 977;
  }

  @Override
  public int lastId() {
    return 979;
  }

  @Override
  public void register(KryoTable table) {
    table.add(977, HostKeyKeeper.Keys.class);
    table.add(978, HostKeyKeeper.Ask.class);
    table.add(979, HostKeyKeeper.Told.class);
  }
}
