package dev.troupe.cluster;

import dev.troupe.cluster.voters.RemoteGroups;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.Extension;

/**
 * Runs an application's {@link RaftBehavior}s on the cluster's voters, each in a Raft group of its
 * own.
 */
public final class ClusterRaft implements Extension {
  private static final NodeExtensionId<ClusterRaft> ID =
      new NodeExtensionId<>(system -> new ClusterRaft(ClusterNode.get(system)));

  private record Started(RaftBehavior<?> behavior, RaftRef ref) {}

  private final ClusterNode node;
  private final RemoteGroups remote;
  private final Map<String, Started> started = new ConcurrentHashMap<>();

  private ClusterRaft(ClusterNode node) {
    this.node = node;
    this.remote = new RemoteGroups(node.system(), node.groups());
    if (!node.settings().isVoter()) {
      node.atStop(remote.start()::cancel);
    }
  }

  /** The one of this ActorSystem. */
  public static ClusterRaft get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Starts this member's part, without waiting for the cluster. Call it at the start of every
   * voter, and on each other member that asks. A further call returns the same reference.
   *
   * @throws IllegalArgumentException if the first state does not survive its serializer, or if
   *     another instance of that name was started here
   */
  public RaftRef init(RaftBehavior<?> behavior) {
    Started first =
        started.computeIfAbsent(behavior.group(), group -> new Started(behavior, start(behavior)));
    if (!first.behavior().equals(behavior)) {
      throw new IllegalArgumentException(
          "another RaftBehavior runs as "
              + behavior.group()
              + ": keep each in a constant, with a name of its own");
    }
    return first.ref();
  }

  private RaftRef start(RaftBehavior<?> behavior) {
    Supplier<StateMachine> machine = behavior.stateMachine(node.system());
    GroupClient client =
        node.settings().isVoter()
            ? node.groups().start(behavior.group(), machine)
            : remote.connect(behavior.group());
    return behavior.connect(node.system(), client);
  }
}
