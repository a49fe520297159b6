package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.StateStore;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.concurrent.Future;

/** Gives Pekko the durable state store over a {@link StateStore}, for Java and for Scala. */
public abstract class StateStoreProvider implements DurableStateStoreProvider {
  private final DurableStates states;

  /** Reads {@code dispatcher} from the plugin's section. */
  protected StateStoreProvider(ExtendedActorSystem system, Config config, StateStore store) {
    states =
        new DurableStates(
            store,
            new EventCodec(system),
            system.dispatchers().lookup(config.getString("dispatcher")));
  }

  @Override
  public DurableStateStore<Object> javadslDurableStateStore() {
    return states;
  }

  @Override
  public DurableStateUpdateStore<Object> scaladslDurableStateStore() {
    return new ForScala(states);
  }

  /** DurableStateBehavior uses this one, in Java as well. */
  private record ForScala(DurableStates states) implements DurableStateUpdateStore<Object> {
    @Override
    public Future<GetObjectResult<Object>> getObject(String id) {
      return Stages.toScala(states.getObject(id).thenApply(found -> found.toScala()));
    }

    @Override
    public Future<Done> upsertObject(String id, long revision, Object value, String tag) {
      return Stages.toScala(states.upsertObject(id, revision, value, tag));
    }

    @Override
    public Future<Done> deleteObject(String id, long revision) {
      return Stages.toScala(states.deleteObject(id, revision));
    }

    @Override
    @Deprecated
    public Future<Done> deleteObject(String id) {
      return Stages.toScala(states.deleteObject(id));
    }
  }
}
