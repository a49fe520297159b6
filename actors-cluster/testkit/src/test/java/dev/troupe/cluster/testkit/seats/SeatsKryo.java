package dev.troupe.cluster.testkit.seats;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The example application's serializer. */
public final class SeatsKryo implements KryoModule {
  static final String CONFIG =
      """
      troupe.kryo.modules.seats = "dev.troupe.cluster.testkit.seats.SeatsKryo"
      pekko.actor.serialization-bindings {
        "dev.troupe.raft.typed.RaftRequest" = troupe-kryo
        "dev.troupe.cluster.testkit.seats.Seats" = troupe-kryo
      }
      """;

  @Override
  public int firstId() {
    return 9640;
  }

  @Override
  public int lastId() {
    return 9649;
  }

  @Override
  public void register(KryoTable table) {
    table.add(9640, Seats.class);
    table.add(9641, Seats.Book.class);
    table.add(9642, Seats.GuestOf.class);
  }
}
