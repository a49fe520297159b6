package dev.troupe.tx;

import com.typesafe.config.Config;
import dev.troupe.cluster.ClusterNode;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Starts entities of Cluster Sharding that take part in transactions. No other class of this module
 * needs {@code pekko-cluster-sharding-typed}.
 */
public final class ShardedEntities {
  private ShardedEntities() {}

  /**
   * Starts the type's shard region, and the {@link TxNode}. Call it at the start of every member;
   * with {@code troupe.tx.sharding.role}, of the voters and of those with that role or a use for
   * the entities. A further call with the same functions returns the same entities.
   *
   * <p>States and changes need serializers in {@code pekko.actor.serialization-bindings}. Both
   * functions run in the entity or in the caller, must not block, and may run for an attempt that
   * does not commit.
   *
   * @param type 1 to 48 letters, digits, '-' and '_'; the journal has the entities under it
   * @param initial the state of the entity with this id before its first commit
   * @param rule the state after a change; it throws to refuse the change
   * @throws IllegalArgumentException if this member has started the type with other functions
   */
  public static <S, C> Entities<S, C> init(
      ClassicActorSystemProvider provider,
      String type,
      Function<String, S> initial,
      BiFunction<S, C, S> rule) {
    ActorSystem<?> system = Adapter.toTyped(provider.classicSystem());
    EntityTypes types = EntityTypes.ID.of(system);
    Entities<S, C> entities = new Entities<>(system, type, initial, rule, types::disagreement);
    int shards = settings(system).numberOfShards();
    return types.start(type, initial, rule, shards, () -> start(system, type, entities));
  }

  private static <S, C> Entities<S, C> start(
      ActorSystem<?> system, String type, Entities<S, C> entities) {
    TxNode node = TxNode.get(system);
    ClusterNode.get(system).openMastersJournal();
    DeathWatchRepair.start(system);
    Entity<SiteCommand, ShardingEnvelope<SiteCommand>> entity =
        Entity.of(
            EntityTypeKey.create(SiteCommand.class, Site.actor(type)),
            context ->
                EntityParticipant.create(
                    node.setup(), Site.ofEntity(type, context.getEntityId()), entities));
    ActorRef<ShardingEnvelope<SiteCommand>> region =
        ClusterSharding.get(system).init(entity.withSettings(settings(system)));
    node.routes()
        .addEntities(type, (key, message) -> region.tell(new ShardingEnvelope<>(key, message)));
    return entities;
  }

  private static ClusterShardingSettings settings(ActorSystem<?> system) {
    Config config = system.settings().config();
    return ClusterShardingSettings.fromConfig(
        config
            .getConfig("troupe.tx.sharding")
            .withFallback(config.getConfig("pekko.cluster.sharding")));
  }
}
