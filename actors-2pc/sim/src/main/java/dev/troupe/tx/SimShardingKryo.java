package dev.troupe.tx;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The number of what {@link SimRegions} sends. */
final class SimShardingKryo implements KryoModule {
  private static final int ID = 9540;

  @Override
  public int firstId() {
    return ID;
  }

  @Override
  public int lastId() {
    return ID;
  }

  @Override
  public void register(KryoTable table) {
    table.add(ID, SimRegions.Envelope.class);
  }
}
