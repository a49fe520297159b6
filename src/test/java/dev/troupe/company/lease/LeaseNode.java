package dev.troupe.company.lease;

import com.typesafe.config.ConfigFactory;
import dev.troupe.replicated.RaftLease;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * A plain Pekko application with a singleton and three sharded entities, each a {@link Counting}
 * actor. Pekko acquires their leases, as {@code lease-node.conf} tells it to.
 */
public final class LeaseNode {
  static final String SYSTEM = "app";

  /** Pekko names a singleton's lease after the path of its manager. */
  static final String SINGLETON_LEASE =
      SYSTEM + "-singleton-pekko://" + SYSTEM + "/system/singletonManagercounter";

  private static final String RESOLVER_LEASE = SYSTEM + "-pekko-sbr";
  private static final EntityTypeKey<String> COUNTERS =
      EntityTypeKey.create(String.class, "counters");

  /** One for each shard. */
  private static final List<String> ENTITIES = List.of("a", "b", "c");

  static final List<String> SHARD_LEASES = ENTITIES.stream().map(LeaseNode::shardLease).toList();

  private static final Duration PACE = Duration.ofMillis(200);

  private LeaseNode() {}

  /** The argument is the node's configuration file. */
  public static void main(String[] args) {
    ActorSystem.create(
        Behaviors.setup(LeaseNode::start),
        SYSTEM,
        ConfigFactory.load(ConfigFactory.parseFile(new File(args[0]))),
        DispatcherSelector.blocking());
  }

  private static String shardLease(String entity) {
    int shard = Math.abs(entity.hashCode() % ENTITIES.size());
    return SYSTEM + "-shard-" + COUNTERS.name() + "-" + shard;
  }

  private static Behavior<String> start(ActorContext<String> context) {
    ActorSystem<?> system = context.getSystem();
    ClusterSingleton.get(system)
        .init(
            SingletonActor.of(Counting.under(SINGLETON_LEASE), "counter")
                .withProps(DispatcherSelector.blocking()));
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(
        Entity.of(COUNTERS, entity -> Counting.under(shardLease(entity.getEntityId())))
            .withEntityProps(DispatcherSelector.blocking()));
    Connection test = Connection.of(system);
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("tick", PACE);
          return Behaviors.receiveMessage(
              tick -> {
                // An entity that was stopped starts again with its next message.
                ENTITIES.forEach(id -> sharding.entityRefFor(COUNTERS, id).tell(Counting.START));
                reportView(system, test);
                return Behaviors.same();
              });
        });
  }

  private static void reportView(ActorSystem<?> system, Connection test) {
    CurrentClusterState state = Cluster.get(system).state();
    String up =
        StreamSupport.stream(state.getMembers().spliterator(), false)
            .filter(member -> member.status() == MemberStatus.up())
            .map(LeaseNode::process)
            .collect(Collectors.joining(","));
    boolean resolving = RaftLease.token(system, RESOLVER_LEASE).isPresent();
    test.ask("view", up, state.getUnreachable().isEmpty(), resolving);
  }

  /** Each process has its name as its role, beside that of the data center. */
  private static String process(Member member) {
    return member.getRoles().stream()
        .filter(role -> !role.startsWith("dc-"))
        .findAny()
        .orElseThrow();
  }
}
