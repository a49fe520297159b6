package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Peer;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.server.Connection.Pending;
import dev.troupe.zookeeper.server.Connection.State;
import dev.troupe.zookeeper.tree.AclRules;
import dev.troupe.zookeeper.tree.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** A server's open connections with their watches, and the way of replies to them. */
final class Connections {
  final Watches watches;
  final EventBacklog.Room eventSpace;
  final Traffic traffic = new Traffic();

  private final Map<Long, Connection> byNumber = new LinkedHashMap<>();
  private final IdentityHashMap<Peer, Connection> byPeer = new IdentityHashMap<>();
  private final Map<Long, Connection> bySession = new HashMap<>();
  private final Set<Connection> posted = new LinkedHashSet<>();
  private final Consumer<Connection> flooded;
  private final Logger log;

  /** {@code flooded} closes a connection for which too many events wait. */
  Connections(ZooKeeperSettings settings, Consumer<Connection> flooded, Logger log) {
    this.eventSpace = new EventBacklog.Room(settings.maxWatchBytes());
    this.flooded = flooded;
    this.watches = new Watches(settings.maxWatchBytes());
    this.log = log;
  }

  void add(Connection connection) {
    byNumber.put(connection.number, connection);
    byPeer.put(connection.peer, connection);
  }

  void attach(Connection connection, long session) {
    connection.session = session;
    connection.state = State.CONNECTED;
    bySession.put(session, connection);
  }

  /** Each of these three returns null if there is no such connection. */
  Connection numbered(long number) {
    return byNumber.get(number);
  }

  Connection of(Peer peer) {
    return byPeer.get(peer);
  }

  Connection ofSession(long session) {
    return bySession.get(session);
  }

  /** A copy, so that connections can be closed along the way. */
  List<Connection> all() {
    return new ArrayList<>(byNumber.values());
  }

  boolean isEmpty() {
    return byNumber.isEmpty();
  }

  void post(Connection connection, Reply reply) {
    connection.post(reply);
    posted.add(connection);
  }

  /** Answers a connection's oldest request. */
  void answer(Connection connection, long zxid, Response response, long now) {
    Pending asked = connection.pending.remove();
    connection.traffic.answered(now - asked.since());
    traffic.answered(now - asked.since());
    post(connection, new Reply(asked.xid(), zxid, response));
  }

  /** Posts a change to those who watch for it and may read its znode. */
  void fire(Change change, long zxid) {
    Set<Connection> watchers = watches.fire(change);
    if (watchers.isEmpty()) {
      return;
    }
    List<Connection> readers = watchers.stream().filter(one -> mayRead(one, change)).toList();
    Reply event = eventOf(change, zxid, readers.size());
    for (Connection reader : readers) {
      post(reader, event);
      closeIfFlooded(reader);
    }
  }

  /** Posts a change that one client has missed. {@link #closeIfFlooded} must follow. */
  void tellMissed(Connection watcher, Change change) {
    if (mayRead(watcher, change)) {
      post(watcher, eventOf(change, -1, 1));
    }
  }

  private boolean mayRead(Connection watcher, Change change) {
    return watcher.state == State.CONNECTED
        && AclRules.allows(change.acl(), Acl.READ, watcher.credentials.ids());
  }

  private static Reply eventOf(Change change, long zxid, int receivers) {
    Response event = new Response.Event(change.type(), change.path());
    return new Reply(Reply.NOTIFICATION, zxid, event, receivers);
  }

  /** Returns whether it has closed the connection. */
  boolean closeIfFlooded(Connection connection) {
    boolean closes = connection.hasTooManyEvents();
    if (closes) {
      flooded.accept(connection);
    }
    return closes;
  }

  /** Its lease has been renewed, so what waits can go. */
  void wake(Connection connection) {
    if (connection.posted() > 0) {
      posted.add(connection);
    }
  }

  /** Sends what is posted, and returns the connections whose replies wait for a lease. */
  List<Connection> flush(long now) {
    List<Connection> held = new ArrayList<>(0);
    List<Connection> due = new ArrayList<>(posted);
    posted.clear();
    for (Connection connection : due) {
      if (connection.state == State.CLOSING) {
        send(connection);
        close(connection, "it has had its last reply");
      } else if (connection.lease.holds(now)) {
        send(connection);
      } else {
        held.add(connection);
      }
    }
    return held;
  }

  private void send(Connection connection) {
    connection.traffic.sent(connection.posted());
    traffic.sent(connection.posted());
    connection.flush();
  }

  /** Ends a connection at once. Its session stays, and its client goes on elsewhere. */
  void close(Connection connection, String why) {
    if (connection == null || connection.state == State.CLOSED) {
      return;
    }
    log.debug("closing the connection of {}: {}", connection.peer.address(), why);
    connection.state = State.CLOSED;
    byNumber.remove(connection.number);
    byPeer.remove(connection.peer);
    bySession.remove(connection.session, connection);
    posted.remove(connection);
    connection.discard();
    watches.removeAll(connection);
    connection.peer.close();
  }

  void closeAll(String why) {
    all().forEach(connection -> close(connection, why));
  }
}
