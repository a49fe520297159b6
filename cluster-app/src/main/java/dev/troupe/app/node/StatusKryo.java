package dev.troupe.app.node;

import dev.troupe.app.node.health.RestoreKeeper;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of what nodes tell each other about the cluster, which never change. */
final class StatusKryo implements KryoModule {
  @Override
  public int firstId() {
    return 970;
  }

  @Override
  public int lastId() {
    return 974;
  }

  @Override
  public void register(KryoTable table) {
    table.add(970, StatusExchange.Ask.class);
    table.add(971, StatusExchange.Told.class);
    table.add(972, NonVoterList.Entry.class);
    table.add(973, NonVoterList.Entries.class);
    table.add(974, RestoreKeeper.Keep.class);
  }
}
