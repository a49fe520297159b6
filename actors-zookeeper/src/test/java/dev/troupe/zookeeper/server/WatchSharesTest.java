package dev.troupe.zookeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.WatchKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that all connections of one user together leave room for others' watches. */
class WatchSharesTest {
  private static final int WATCH_BYTES = 205;

  private record Client(Optional<Login> user) implements Peer {
    @Override
    public void send(List<Reply> replies) {}

    @Override
    public void close() {}

    @Override
    public String address() {
      return "client";
    }
  }

  private final Watches watches = new Watches(100 * WATCH_BYTES);

  private Connection watchAll(String user) {
    Peer peer = new Client(Optional.of(new Users().named(user)));
    Connection connection = new Connection(0, peer, null, 0, 0, null);
    try {
      for (int path = 1000; ; path++) {
        watches.add(connection, WatchKind.RECURSIVE, "/" + path);
      }
    } catch (Refusal full) {
      return connection;
    }
  }

  @Test
  void aUsersConnectionsShareHerPart() {
    List<Connection> all = List.of(watchAll("ann"), watchAll("ann"), watchAll("bob"));
    assertThat(all).map(one -> watches.pathsOf(one).size()).containsExactly(50, 40, 5);
    all.forEach(watches::removeAll);
    assertThat(watches.pathsOf(watchAll("ann"))).hasSize(50);
  }
}
