package dev.troupe.app.users;

import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;

/** A node as its actor for the users sees it. Nodes are named by their addresses. */
public interface UserHost {
  String self();

  boolean votes();

  /** Whether the first user may have been added without this node. */
  boolean mayHaveBeenLeftOut();

  /** Whether its journal is older than any user, so that no copy can have been lost. */
  boolean predatesUsers();

  /** The nodes that it asks. A voter is among them itself. */
  SortedSet<String> voters();

  /** All nodes that it knows. */
  SortedSet<String> peers();

  /** Whether the cluster has no users if these nodes all know of none. */
  boolean areAllFounders(Set<String> nodes);

  /** The voters that may have started before this one. It may block. */
  Set<String> mayBeRunning();

  /** Starts this voter's member of the group, once the node's services run. */
  CompletableFuture<RaftRef> startMember(RaftBehavior<?> behavior);
}
