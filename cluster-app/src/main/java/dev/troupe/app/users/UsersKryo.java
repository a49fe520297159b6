package dev.troupe.app.users;

import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Verifier;

/** The numbers of the users' messages and events, which never change. */
final class UsersKryo implements KryoModule {
  @Override
  public int firstId() {
    return 74_979;
  }

  @Override
  public int lastId() {
    return 74_999;
  }

  @Override
  public void register(KryoTable table) {
    table.add(74_979, Withdrawals.Entry.class);
    table.add(74_980, User.class);
    table.add(74_981, Right.class);
    table.add(74_982, Verifier.class);
    table.add(74_983, UserList.class);
    table.add(74_984, UserChange.class);
    table.add(74_985, UserChange.Kind.class);
    table.add(74_986, UserMachine.Seed.class);
    table.add(74_987, UserMachine.Change.class);
    table.add(74_988, UserMachine.Outcome.class);
    table.add(74_989, UserMachine.Read.class);
    table.add(74_990, UserMachine.Latest.class);
    table.add(74_991, UserCopy.class);
    table.add(74_992, UserProtocol.Inquire.class);
    table.add(74_993, UserProtocol.NoGroup.class);
    table.add(74_994, UserProtocol.GroupExists.class);
    table.add(74_995, UserProtocol.Fetch.class);
    table.add(74_996, UserProtocol.Fetched.class);
    table.add(74_997, UserProtocol.Refresh.class);
    table.add(74_998, UserProtocol.Refreshed.class);
    table.add(74_999, Withdrawals.class);
  }
}
