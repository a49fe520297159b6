package dev.troupe.app.node;

import dev.troupe.app.node.formation.Beacon;
import dev.troupe.app.node.formation.Incarnation;
import dev.troupe.app.node.formation.JoinReply;
import dev.troupe.app.node.formation.JoinRequest;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of what nodes tell each other besides their services, for life. */
public final class NodeKryo implements KryoModule {

  @Override
  public int firstId() {
    return 960;
  }

  @Override
  public int lastId() {
    return 964;
  }

  @Override
  public void register(KryoTable table) {
    table.add(960, Incarnation.class);
    table.add(961, Beacon.class);
    table.add(962, JoinRequest.class);
    table.add(963, JoinReply.class);
  }
}
