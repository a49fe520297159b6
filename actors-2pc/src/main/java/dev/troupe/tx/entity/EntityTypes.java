package dev.troupe.tx.entity;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.tx.Entities;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;

/**
 * Keeps one meaning for each type of entities: one rule on this member, one number of shards on
 * all.
 */
public final class EntityTypes implements Extension {
  public static final NodeExtensionId<EntityTypes> ID = new NodeExtensionId<>(EntityTypes::new);

  private static final String SHARDS = "tx-shards-";
  private static final int MAX_DEPTH = 8;

  private record Started(Object initial, Object rule, Entities<?, ?> entities) {}

  private final ClusterNode node;
  private final Map<String, Started> started = new HashMap<>();
  private volatile Optional<String> disagreement = Optional.empty();

  private EntityTypes(ActorSystem<?> system) {
    this.node = ClusterNode.get(system);
  }

  /** Starts a type, unless it runs already with the same functions. */
  @SuppressWarnings("unchecked") // the same functions have the same types
  public synchronized <S, C> Entities<S, C> start(
      String type, Object initial, Object rule, int shards, Supplier<Entities<S, C>> start) {
    if (started.isEmpty()) {
      node.announce(SHARDS + shards);
      node.directory()
          .subscribe(nodes -> disagreement = disagreement(node.name(), shards, nodes.values()));
    }
    Started first = started.computeIfAbsent(type, any -> new Started(initial, rule, start.get()));
    if (!isSame(first.initial(), initial, 0) || !isSame(first.rule(), rule, 0)) {
      throw new IllegalArgumentException(
          "the entities '%s' run with another rule or first state: call ShardedEntities.init once for each type, and keep its result"
              .formatted(type));
    }
    return (Entities<S, C>) first.entities();
  }

  /** Members that count shards differently would start an entity twice, or never find it. */
  public Optional<String> disagreement() {
    return disagreement;
  }

  public static Optional<String> disagreement(
      String self, int shards, Collection<Directory.Node> nodes) {
    return nodes.stream()
        .filter(Directory.Node::reachable)
        .flatMap(
            other ->
                other.roles().stream()
                    .filter(role -> role.startsWith(SHARDS) && !role.equals(SHARDS + shards))
                    .map(
                        role ->
                            "pekko.cluster.sharding.number-of-shards (or that of troupe.tx.sharding) is %s on %s, but %s on %s; stop the member that differs"
                                .formatted(
                                    shards, self, role.substring(SHARDS.length()), other.name())))
        .findFirst();
  }

  /** Lambdas have no equals, so their code and what they have captured decide. */
  public static boolean isSame(Object one, Object other, int depth) {
    if (Objects.deepEquals(one, other)) {
      return true;
    } else if (one == null || other == null || one.getClass() != other.getClass()) {
      return false;
    } else if (one.getClass().getClassLoader() == null && !one.getClass().isHidden()) {
      return false;
    }
    return depth == MAX_DEPTH
        || Stream.of(one.getClass().getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
            .allMatch(field -> isSame(valueOf(field, one), valueOf(field, other), depth + 1));
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
