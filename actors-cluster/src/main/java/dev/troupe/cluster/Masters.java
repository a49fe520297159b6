package dev.troupe.cluster;

import dev.troupe.net.Network;
import dev.troupe.replicated.Activation;
import dev.troupe.replicated.ReplicatedGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs the participants of which a cluster has one, such as the master of GFS. They run on the
 * voter that leads the group with their journal, and move with the lead.
 */
public interface Masters {
  /** What one run of a participant is given. */
  interface Run {
    /** Fences what the participant sends, and confirms the run before each request. */
    Network network();

    /**
     * Runs the action if no later run had begun at this call. For a participant on the node's plain
     * network, which confirms only some requests.
     */
    void whenConfirmed(Runnable action);

    /** Runs the action when this run is over. */
    void atEnd(Runnable action);
  }

  /**
   * Lets this node run a role's participant when its turn comes. Every voter must call it; on any
   * other node it does nothing.
   *
   * @param actor the name under which it registers at the network
   * @return the actors below {@code /system} that must never end
   */
  List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior);

  /** The node that has the role's participant now, where known. */
  Optional<String> node(String role);

  /** The nodes that read the participants' journal and may take over; known only where they run. */
  @InternalApi
  default Set<String> candidates() {
    return Set.of();
  }

  /** Completes when the masters' journal may have grown; at once if this node cannot tell. */
  @InternalApi
  default CompletionStage<Void> nextWrite() {
    return CompletableFuture.completedFuture(null);
  }

  /** Calls back when {@link #node} may have changed; the listener must not block. */
  void onChange(Runnable listener);

  /**
   * One run of a singleton that its caller hosts by {@link dev.troupe.replicated.RaftSingleton},
   * without a {@link ClusterNode}.
   */
  static Behavior<Object> run(
      Network network, String actor, Activation activation, Function<Run, Behavior<?>> behavior) {
    return FencedRun.create(network, actor, activation, behavior);
  }

  /**
   * For a program that starts the group by itself.
   *
   * @param member the group, started with a member on this node; empty on a node without a vote
   */
  static Masters replicated(ClusterNode node, Optional<ReplicatedGroup> member) {
    return new ReplicatedMasters(node, member);
  }
}
