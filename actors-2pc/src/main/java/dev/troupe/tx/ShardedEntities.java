package dev.troupe.tx;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * Starts entities of Cluster Sharding that take part in transactions. Only they need {@code
 * pekko-cluster-sharding-typed}.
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
    return TxNode.get(provider).host().entities(type, initial, rule);
  }
}
