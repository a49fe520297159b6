package dev.troupe.replicated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.raft.Raft;
import dev.troupe.raft.settings.ApplicationSettings;
import java.time.Duration;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.annotation.InternalApi;

/**
 * Starts the node's member with its ActorSystem, since the others need its vote before an actor of
 * this node needs the journal. {@code troupe.replicated.auto-start} says when.
 */
@InternalApi
public final class AutoStart extends AbstractExtensionId<Extension> implements ExtensionIdProvider {
  private static final Duration RECOVERY = Duration.ofSeconds(30);
  private static final String KEY = "troupe.replicated.auto-start";

  @Override
  public AutoStart lookup() {
    return this;
  }

  @Override
  public Extension createExtension(ExtendedActorSystem system) {
    if (isWanted(system.settings().config())) {
      ApplicationSettings.check(Adapter.toTyped(system));
      JournalChoice.check(system.settings().config());
      runEarlier(system);
      start(ReplicatedGroup.get(system));
    }
    return new Extension() {};
  }

  /** Whether these settings start the group with the ActorSystem. */
  public static boolean isWanted(Config config) {
    if (!config.getString(KEY).equals("auto")) {
      return config.getBoolean(KEY);
    }
    return isIn(config, "pekko.extensions")
        || (JournalChoice.isReplicated(config)
            && !config.getObject("troupe.replicated.members").isEmpty());
  }

  /** The other nodes' members would start only when their own actors use the journal. */
  static void requireListed(Config config) {
    if (isWanted(config)
        && !isIn(config, "pekko.extensions")
        && !isIn(config, "pekko.library-extensions")) {
      throw new ConfigException.BadValue(
          "pekko.library-extensions",
          "lacks %s, which starts the journal's members: add to the list with += instead of ="
              .formatted(AutoStart.class.getName()));
    }
  }

  private static boolean isIn(Config config, String list) {
    return config.getStringList(list).contains(AutoStart.class.getName());
  }

  /** The class path orders the library extensions, so their list cannot say who comes first. */
  private static void runEarlier(ExtendedActorSystem system) {
    String key = "troupe.replicated.start-after";
    for (Object name : system.settings().config().getObject(key).unwrapped().values()) {
      try {
        Class<?> type = system.dynamicAccess().classLoader().loadClass(name.toString());
        system.registerExtension(
            ((ExtensionIdProvider) type.getConstructor().newInstance()).lookup());
      } catch (ReflectiveOperationException e) {
        throw new ConfigException.BadValue(key, "cannot load " + name, e);
      }
    }
  }

  private static void start(ReplicatedGroup group) {
    if (group.settings().self().isPresent()) {
      // Actors that wait for the group could take all of Pekko's recovery permits before the
      // member's own storage has one.
      Raft.get(group.system).status(RECOVERY).toCompletableFuture().join();
    } else {
      ApplicationSettings.requireRemoting(group.system, group.settings().members().values());
    }
  }
}
