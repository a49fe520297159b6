package dev.troupe.cluster;

import dev.troupe.kryo.SupportedPekko;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Makes a system a Pekko Extension: it starts once on an ActorSystem, typed or classic, and a start
 * that has failed fails again with the same reason. Keep it in a constant.
 */
public final class NodeExtensionId<T extends Extension> extends ExtensionId<T> {
  /** Starts the system's part on one ActorSystem. */
  @FunctionalInterface
  public interface Start<T> {
    T on(ActorSystem<?> system) throws IOException;
  }

  private final Start<T> usual;

  /** Only while {@link #start} runs. Not by the typed systems: those of one name are equal. */
  private final Map<org.apache.pekko.actor.ActorSystem, Start<T>> chosen =
      new ConcurrentHashMap<>();

  /** With the start that follows the configuration. */
  public NodeExtensionId(Start<T> usual) {
    this.usual = usual;
  }

  /** The one of this ActorSystem; the first call starts it. */
  public T of(ClassicActorSystemProvider provider) {
    return apply(Adapter.toTyped(provider.classicSystem()));
  }

  /**
   * Starts it in another way.
   *
   * @throws IllegalStateException if it was started before
   */
  public T start(ClassicActorSystemProvider provider, Start<T> other) {
    ActorSystem<?> system = Adapter.toTyped(provider.classicSystem());
    chosen.put(system.classicSystem(), other);
    try {
      T started = apply(system);
      if (chosen.containsKey(system.classicSystem())) {
        throw new IllegalStateException(
            started.getClass().getSimpleName() + " was started on this ActorSystem before");
      }
      return started;
    } finally {
      chosen.remove(system.classicSystem());
    }
  }

  @Override
  public T createExtension(ActorSystem<?> system) {
    SupportedPekko.check(system);
    Start<T> other = chosen.remove(system.classicSystem());
    try {
      return (other == null ? usual : other).on(system);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }
}
