package dev.troupe.zookeeper.server;

import dev.troupe.net.users.Login;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.server.Connection.Barrier;
import dev.troupe.zookeeper.server.Connection.Pending;
import dev.troupe.zookeeper.server.Connection.State;
import dev.troupe.zookeeper.tree.Change;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.ReadRules;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Executes each connection's requests in its order (§2.3). Writes are proposed as they come, so a
 * client's pipeline stays full. A read between two writes is answered from a version of the tree
 * that has the first and not the second.
 */
final class RequestOrder {
  /** Clients set their watches again under this number, which shows even if the rest is unread. */
  private static final int SET_WATCHES_XID = -8;

  private final ZooKeeperSettings settings;
  private final Connections connections;
  private final Proposer proposer;
  private final Warnings warnings;

  /** Connections whose next read waits for a version of the tree that the member lacks. */
  private final Set<Connection> behind = new LinkedHashSet<>();

  private DataTree tree = DataTree.INITIAL;

  RequestOrder(
      ZooKeeperSettings settings, Connections connections, Proposer proposer, Warnings warnings) {
    this.settings = settings;
    this.connections = connections;
    this.proposer = proposer;
    this.warnings = warnings;
  }

  DataTree tree() {
    return tree;
  }

  /** Takes the next version. Its watch events are posted before any read can show it (§2.3). */
  void advanceTo(Applied step) {
    tree = step.tree();
    for (Change change : step.changes()) {
      connections.fire(change, tree.zxid());
    }
  }

  void take(Connection connection, List<Packet> packets, long now) {
    Barrier barrier = null;
    for (int i = 0; i < packets.size() && !connection.saidLastWord; i++) {
      Request request = admit(connection, packets.get(i).request());
      boolean confirmed =
          request instanceof Request.Sync
              || (request instanceof Request.Read && settings.linearizableReads());
      if (confirmed && barrier == null) { // one serves all that came together
        barrier = proposer.barrier(connection);
      }
      if (request instanceof Request.Write write) {
        proposer.write(connection, write);
        connection.lease.asked(now);
      }
      connection.saidLastWord = isLastWord(request);
      connection.pending.add(
          new Pending(
              packets.get(i).xid(),
              request,
              connection.credentials,
              confirmed ? barrier : null,
              now));
    }
    answerReady(connection, now);
  }

  /** The request, or the refusal that stands in its place. */
  private Request admit(Connection connection, Request request) {
    try {
      Optional<Login> user = connection.peer.user();
      if (user.isPresent()) {
        connection.credentials = connection.credentials.plus(user.get());
      }
      if (request instanceof Request.Auth auth) {
        connection.credentials = connection.credentials.plus(auth, settings);
        return request;
      } else if (request instanceof Request.Sasl sasl) {
        if (sasl.user().isPresent()) {
          connection.credentials = connection.credentials.plusSasl(sasl.user().get(), settings);
        }
        return request;
      }
    } catch (Refusal refusal) {
      return new Request.Invalid(ErrorCode.AUTH_FAILED);
    }
    boolean harmless = request instanceof Request.Ping || request instanceof Request.CloseSession;
    return harmless || connection.credentials.admitted()
        ? request
        : new Request.Invalid(ErrorCode.AUTHENTICATION_REQUIRED);
  }

  private static boolean isLastWord(Request request) {
    return request instanceof Request.CloseSession
        || (request instanceof Request.Sasl sasl && sasl.answer().code() != ErrorCode.OK)
        || (request instanceof Request.Invalid invalid
            && (invalid.code() == ErrorCode.AUTH_FAILED
                || invalid.code() == ErrorCode.AUTHENTICATION_REQUIRED));
  }

  /** Answers from the oldest request on, up to one that waits for the group. */
  void answerReady(Connection connection, long now) {
    while (connection.state == State.CONNECTED && !connection.pending.isEmpty()) {
      Pending next = connection.pending.peek();
      if (next.request() instanceof Request.Write) {
        return;
      }
      if (next.barrier() != null && next.barrier().zxid > tree.zxid()) {
        if (next.barrier().zxid != Long.MAX_VALUE) {
          behind.add(connection);
        }
        return;
      }
      answerLocally(connection, now);
    }
  }

  /** Answers the reads that waited for this member to catch up, if it has. */
  void answerBehind(long now) {
    if (!behind.isEmpty()) {
      List<Connection> waiting = List.copyOf(behind);
      behind.clear();
      waiting.forEach(connection -> answerReady(connection, now));
    }
  }

  /** The member has applied a connection's oldest write. */
  void answerWrite(Connection connection, Applied step, Response response, long now) {
    // Reads ahead of the write need no barrier any more. They came before it was proposed, so all
    // that was committed by then stands before it in the log, and is in the present tree.
    while (connection.state == State.CONNECTED
        && !(connection.pending.element().request() instanceof Request.Write)) {
      answerLocally(connection, now);
    }
    advanceTo(step);
    if (connection.state == State.CONNECTED) {
      connection.writesAnswered++;
      Pending write = connection.pending.element();
      connection.lease.renew(write.since(), now);
      if (response instanceof Response.Failed failed) {
        warnings.refused(connection, write.request(), failed.code(), now);
      }
      answer(connection, response, now);
      answerReady(connection, now);
    }
  }

  private void answerLocally(Connection connection, long now) {
    Pending next = connection.pending.element();
    Response response = respond(connection, next);
    if (response instanceof Response.Failed failed) {
      warnings.refused(connection, next.request(), failed.code(), now);
      if (next.request() instanceof Request.SetWatches || next.xid() == SET_WATCHES_XID) {
        // A client ignores this reply, and would wait for ever for the watches that it lacks.
        connections.close(connection, "its watches cannot be set again");
        return;
      }
    } else if (response instanceof Response.Sasl sasl && sasl.code() != ErrorCode.OK) {
      warnings.loginFailed(connection, !settings.saslUsers().isEmpty(), now);
    } else if (next.request() instanceof Request.Read read && isLong(response)) {
      warnings.longReply(connection, read, Reply.HEADER_BYTES + response.bytes(), now);
    }
    if (!(next.request() instanceof Request.SetWatches && connections.closeIfFlooded(connection))) {
      answer(connection, response, now);
    }
  }

  /** Where the limit of requests is raised, the clients' limit is taken to be raised alike. */
  private boolean isLong(Response response) {
    return Reply.HEADER_BYTES + response.bytes()
        > Math.max(Reply.USUAL_CLIENT_BYTES, settings.maxRequestBytes());
  }

  private void answer(Connection connection, Response response, long now) {
    boolean last = isLastWord(connection.pending.element().request());
    connections.answer(connection, tree.zxid(), response, now);
    if (last) {
      connection.state = State.CLOSING;
    }
  }

  private Response respond(Connection connection, Pending pending) {
    Request request = pending.request();
    Watches watches = connections.watches;
    if (request instanceof Request.Read read) {
      return new ReadRules(
              tree,
              connection.session,
              pending.credentials().ids(),
              settings.maxReplyBytes(),
              (kind, path) -> watches.add(connection, kind, path))
          .answer(read);
    } else if (request instanceof Request.Watching watching) {
      return new WatchRules(
              tree, watches, connection, missed -> connections.tellMissed(connection, missed))
          .answer(watching);
    } else if (request instanceof Request.Invalid invalid) {
      return new Response.Failed(invalid.code());
    } else if (request instanceof Request.Sasl sasl) {
      return sasl.answer();
    }
    return request instanceof Request.WhoAmI ? pending.credentials().whoAmI() : Response.Done.OK;
  }
}
