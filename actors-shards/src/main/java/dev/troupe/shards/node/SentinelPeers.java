package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import dev.troupe.raft.redis.sentinel.Peers;
import dev.troupe.raft.redis.sentinel.SentinelSettings;
import dev.troupe.raft.transport.MemberAddresses;
import dev.troupe.shards.Shards;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Asks the store's voters where their Redis ports are, for this node's sentinel. */
public final class SentinelPeers implements Peers {
  public record Ask(boolean forClients, ActorRef<Listening> replyTo) implements KryoMessage {}

  public record Listening(String name, String host, int port, int sentinelPort)
      implements KryoMessage {}

  private static final String NAME = "store-ports";
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final ClusterNode node;
  private final StoreHost host;
  private final StorePart part;
  private final MemberAddresses addresses;

  public SentinelPeers(ClusterNode node, StoreHost host, StorePart part) {
    this.node = node;
    this.host = host;
    this.part = part;
    this.addresses = new MemberAddresses(node.name(), host.addresses(), host.joins());
  }

  /** Answers while the Redis port is open. */
  public static void serve(ClusterNode node, Supplier<Optional<RedisServer.Bound>> port) {
    String announced = announcedHost(node);
    Behavior<Ask> answering =
        Behaviors.receiveMessage(
            ask -> {
              port.get().ifPresent(open -> answer(ask, node.name(), announced, open));
              return Behaviors.same();
            });
    node.system().systemActorOf(answering, NAME, Props.empty());
  }

  private static void answer(Ask ask, String name, String announced, RedisServer.Bound open) {
    if (ask.forClients()) {
      open.expectClientsOfSentinel();
    }
    ask.replyTo().tell(new Listening(name, announced, open.port(), open.sentinelPort()));
  }

  /** The node's name in the cluster is the one in its certificate. */
  private static String announcedHost(ClusterNode node) {
    var config = node.system().settings().config();
    String inCluster = node.system().address().getHost().orElse(RedisSettings.of(config).host());
    return SentinelSettings.of(config).announceHost().orElse(inCluster.replaceAll("[\\[\\]]", ""));
  }

  @Override
  public String self() {
    return node.name();
  }

  @Override
  public Set<String> voters() {
    return part.members().voters().keySet();
  }

  @Override
  public Optional<String> leader() {
    return part.store().leader(Shards.FIRST_GROUP).filter(any -> !host.isRemoved());
  }

  @Override
  public void ask(String name, boolean forClients, Consumer<Node> answer) {
    String address = addresses.resolve(part.members().members()).get(name);
    if (address != null) {
      ActorRef<Ask> other =
          ActorRefResolver.get(node.system()).resolveActorRef(address + "/system/" + NAME);
      AskPattern.<Ask, Listening>ask(
              other, replyTo -> new Ask(forClients, replyTo), LIMIT, node.system().scheduler())
          .thenApply(it -> new Node(it.name(), it.host(), it.port(), it.sentinelPort()))
          .thenAccept(answer);
    }
  }
}
