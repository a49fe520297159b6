package dev.troupe.app.frangipani;

import dev.troupe.kryo.KryoTable;
import org.apache.pekko.annotation.InternalApi;

/** The numbers of the {@link HostKeyKeeper}'s messages and its event, for life. */
@InternalApi
public final class HostKeyKryo {
  private HostKeyKryo() {}

  /** Part of the node's module. */
  public static void register(KryoTable table) {
    table.add(965, HostKeyKeeper.Keys.class);
    table.add(966, HostKeyKeeper.Ask.class);
    table.add(967, HostKeyKeeper.Told.class);
  }
}
