package dev.troupe.app.users;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;

/** The numbers of the {@link UserReplica}'s messages, for life. */
final class UsersKryo implements KryoModule {
  @Override
  public int firstId() {
    return 74_980;
  }

  @Override
  public int lastId() {
    return 74_999;
  }

  @Override
  public void register(KryoTable table) {
    table.add(74_980, UserReplica.Copy.class);
    table.add(74_981, UserReplica.Exchange.class);
    table.add(74_982, UserReplica.Digest.class);
  }
}
