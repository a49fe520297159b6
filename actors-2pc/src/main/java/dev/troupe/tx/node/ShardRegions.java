package dev.troupe.tx.node;

import com.typesafe.config.Config;
import dev.troupe.tx.Entities;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.entity.EntityParticipant;
import dev.troupe.tx.entity.EntityTypes;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Runs entities in Cluster Sharding. No other class of this module needs that library. */
final class ShardRegions {
  private ShardRegions() {}

  static <S, C> Entities<S, C> start(
      ActorSystem<?> system,
      ClusterHost host,
      String type,
      Function<String, S> initial,
      BiFunction<S, C, S> rule) {
    EntityTypes types = EntityTypes.ID.of(system);
    Entities<S, C> entities =
        new Entities<>(
            system, type, initial, rule, host.sites()::transactions, types::disagreement);
    int shards = settings(system).numberOfShards();
    return types.start(
        type, initial, rule, shards, () -> startRegion(system, host, type, entities));
  }

  private static <S, C> Entities<S, C> startRegion(
      ActorSystem<?> system, ClusterHost host, String type, Entities<S, C> entities) {
    host.openJournal();
    DeathWatchRepair.start(system);
    Entity<SiteCommand, ShardingEnvelope<SiteCommand>> entity =
        Entity.of(
            EntityTypeKey.create(SiteCommand.class, Site.actor(type)),
            context ->
                EntityParticipant.create(
                    host.setup, Site.ofEntity(type, context.getEntityId()), entities));
    ActorRef<ShardingEnvelope<SiteCommand>> region =
        ClusterSharding.get(system).init(entity.withSettings(settings(system)));
    host.routes.addEntities(
        type, (key, message) -> region.tell(new ShardingEnvelope<>(key, message)));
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
