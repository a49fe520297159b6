package dev.troupe.raft;

import dev.troupe.raft.client.ClientBounds;
import dev.troupe.raft.client.LocalGroupClient;
import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.lane.RemotingWatch;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.transport.PekkoNetwork;
import dev.troupe.raft.version.ClusterVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * The way into a group from a node that has no member of it. It is the client that members have, so
 * calls keep their order and run once (§8); but somebody has to tell it who leads.
 */
@InternalApi
public final class RemoteGroup implements GroupClient {
  private final Links links;
  private final ActorRef<ClientCommand> actor;
  private final LocalGroupClient calls;

  RemoteGroup(Links links, ActorRef<ClientCommand> actor, ClientBounds bounds) {
    this.links = links;
    this.actor = actor;
    this.calls = new LocalGroupClient(links.group, actor, bounds);
  }

  /**
   * Tells who leads, as far as this node knows. A wrong leader costs time and nothing else. Call it
   * from one thread at a time.
   *
   * @param members the addresses of their ActorSystems, by name; the leader's at least
   */
  public void follow(String leader, long term, Map<String, String> members) {
    links.use(members);
    actor.tell(new RaftClient.Follow(Optional.of(leader), term));
  }

  /** Nobody is known to lead: calls wait, and certainly are not executed when their time ends. */
  public void followNobody() {
    actor.tell(new RaftClient.Follow(Optional.empty(), 0));
  }

  @Override
  public String group() {
    return calls.group();
  }

  @Override
  public void submit(List<? extends Call> some) {
    calls.submit(some);
  }

  ClientBounds bounds() {
    return calls.bounds();
  }

  /** Through Pekko's remoting. The client's name is its address, where members send replies. */
  static final class Links implements RaftNetwork {
    private final String group;
    private final String self;
    private final ActorRefResolver resolver;
    private final RemotingWatch remoting;
    private final ClusterVersion version;
    private volatile Map<String, String> addresses = Map.of();

    Links(ActorSystem<?> system, String group) {
      this.group = group;
      this.self = system.address().toString();
      this.resolver = ActorRefResolver.get(system);
      this.remoting = RemotingWatch.of(system);
      this.version = ClusterVersion.get(system);
    }

    String self() {
      return self;
    }

    private void use(Map<String, String> now) {
      if (!now.equals(addresses)) {
        addresses = Map.copyOf(now);
        remoting.watch(group, addresses.values());
      }
    }

    /** The path may change with the cluster version. Pekko caches the references. */
    @Override
    public void toMember(String node, Object message) {
      String address = addresses.get(node);
      if (address != null) {
        String path = version.systemActorsAt(address) + PekkoNetwork.memberName(group);
        resolver.resolveActorRef(path).tell(message);
      }
    }

    @Override
    public void toClient(String node, Object message) {
      throw new UnsupportedOperationException("only members answer clients");
    }
  }
}
