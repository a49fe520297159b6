package dev.troupe.cluster;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of this module's messages. */
public final class ClusterKryo implements KryoModule {
  @Override
  public int firstId() {
    return 980;
  }

  @Override
  public int lastId() {
    return 999;
  }

  @Override
  public void register(KryoTable table) {
    table.add(980, MastersAt.class);
  }
}
