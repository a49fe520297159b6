package dev.troupe.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Registration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRefResolver;

/** A Kryo that knows the classes of one table and no others. Used by one thread at a time. */
final class TableKryo extends Kryo {

  private final TableResolver resolver;
  private final Supplier<ActorRefResolver> actorRefs;

  /** Collects the layouts that are written; null unless a manifest is being made. */
  Set<Layout> written;

  /** Whether all records of the application are written as if they were {@link Growing}. */
  boolean growsAll;

  /** The result of {@link Layout#placesOf} for each class whose writer had another order. */
  Map<Class<?>, int[]> places = Map.of();

  /**
   * @param actorRefs of the actor system, or throws where there is none
   */
  TableKryo(KryoTable table, int maximumDepth, Supplier<ActorRefResolver> actorRefs) {
    super(new TableResolver(), null);
    this.actorRefs = actorRefs;
    resolver = (TableResolver) getClassResolver();
    resolver.open(table);
    setRegistrationRequired(true);
    setMaxDepth(maximumDepth);
  }

  void onWriting(Layout layout) {
    if (written != null) {
      written.add(layout);
    }
  }

  TableResolver resolver() {
    return resolver;
  }

  ActorRefResolver actorRefs() {
    return actorRefs.get();
  }

  @Override
  public Registration getRegistration(@SuppressWarnings("rawtypes") Class type) {
    return resolver.require(type);
  }
}
