package dev.troupe.net;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of this module's messages. */
@InternalApi
public final class NetKryo implements KryoModule {

  @Override
  public int firstId() {
    return 940;
  }

  @Override
  public int lastId() {
    return 959;
  }

  @Override
  public void register(KryoTable table) {
    table.add(940, Address.class);
    table.add(941, Fenced.class);
  }
}
