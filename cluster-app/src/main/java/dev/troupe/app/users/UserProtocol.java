package dev.troupe.app.users;

import dev.troupe.app.users.UserMachine.Latest;
import dev.troupe.app.users.UserMachine.Read;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.concurrent.CompletableFuture;

/** The messages of a node's actor for the users. Nodes are named by their addresses. */
interface UserProtocol {
  /** Asks whether the cluster has the users' group. */
  @Growing
  record Inquire(String from, long inquiry) implements UserProtocol, KryoMessage {}

  /**
   * The sender has heard of no group.
   *
   * @param certain false if it is inquiring itself
   */
  @Growing
  record NoGroup(String from, long inquiry, boolean certain) implements UserProtocol, KryoMessage {}

  /** Makes the receiver follow the group. */
  @Growing
  record GroupExists(boolean demandsLogin) implements UserProtocol, KryoMessage {}

  /** Asks a voter for a linearizable read. It stays silent without a majority. */
  @Growing
  record Fetch(String from, long request, Read read) implements UserProtocol, KryoMessage {}

  @Growing
  record Fetched(String from, long request, Latest latest) implements UserProtocol, KryoMessage {}

  /** Makes the node of that name follow the group, and fetch the list at once. */
  @Growing
  record Refresh(String from, long round, String node) implements UserProtocol, KryoMessage {}

  /** The node's ports and journal have a list that was read after that message. */
  @Growing
  record Refreshed(Refresh refresh) implements UserProtocol, KryoMessage {}

  /** A request of this node's routes. */
  sealed interface Request extends UserProtocol {
    CompletableFuture<?> result();
  }

  record ListUsers(CompletableFuture<UserList> result) implements Request {}

  record ChangeUsers(
      UserChange change, ClusterUsers.Nodes nodes, CompletableFuture<ClusterUsers.Changed> result)
      implements Request {}

  /** The content of the node's journal, after its recovery and after each write. */
  record Stored(UserCopy copy) implements UserProtocol {}

  enum Tick implements UserProtocol {
    INSTANCE
  }
}
