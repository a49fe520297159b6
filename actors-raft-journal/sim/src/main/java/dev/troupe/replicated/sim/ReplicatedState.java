package dev.troupe.replicated.sim;

import dev.troupe.replicated.RaftStateStore;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** An actor whose durable state is a text in the group. */
abstract class ReplicatedState extends DurableStateBehavior<String, String> {

  ReplicatedState(String id) {
    super(PersistenceId.ofUniqueId(id));
  }

  @Override
  public String durableStateStorePluginId() {
    return RaftStateStore.IDENTIFIER;
  }

  @Override
  public String emptyState() {
    return "";
  }

  /** For the quiet end. */
  static String stored(GroupWorld world, String id) {
    return world.answer("a state is read", system -> read(system, id));
  }

  private static CompletionStage<String> read(ActorSystem<?> system, String id) {
    DurableStateStore<?> store =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(DurableStateStore.class, RaftStateStore.IDENTIFIER);
    return store.getObject(id).thenApply(found -> found.value().map(Object::toString).orElse(""));
  }
}
