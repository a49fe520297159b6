package dev.troupe.cluster.testkit;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.Bulk;

/** What the tests of the network send. */
record Parcel(int number, byte[] content, boolean carriesData) implements KryoMessage, Bulk {
  static final String SETTING = "troupe.kryo.modules.parcel = \"" + Kryo.class.getName() + "\"";

  static Parcel note(int number) {
    return new Parcel(number, new byte[0], false);
  }

  static Parcel bulk(int number) {
    return new Parcel(number, new byte[0], true);
  }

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
    }
  }
}
