package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** What the tests send. */
record Parcel(int number, byte[] content, Address replyTo) implements KryoMessage, Bulk {

  /** So both ways of making a frame are taken. */
  @Override
  public boolean carriesData() {
    return number % 2 == 0;
  }

  /** Registered in {@code application.conf}. */
  public static final class Kryo implements KryoModule {

    @Override
    public int firstId() {
      return 9000;
    }

    @Override
    public int lastId() {
      return 9009;
    }

    @Override
    public void register(KryoTable table) {
      table.add(9000, Parcel.class);
      table.add(9001, SendFromFileTest.Tail.class);
    }
  }
}
