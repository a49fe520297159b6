package dev.troupe.cluster;

import dev.troupe.cluster.voters.VoterProtocol;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of this module's messages. */
final class ClusterKryo implements KryoModule {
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
    table.add(984, QuorumSpace.Shortage.class);
    table.add(985, Envelope.class);
    table.add(986, Envelope.Piece.class);
    table.add(987, Envelope.Ask.class);
    table.add(988, Envelope.Receipt.class);
    VoterProtocol.register(table);
  }
}
