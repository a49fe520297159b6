package dev.troupe.raft.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import dev.troupe.kryo.KryoSerializer;
import dev.troupe.kryo.SupportedPekko;
import dev.troupe.raft.Configuration;
import java.util.Collection;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;

/** Refuses the settings of an application under which its groups would fail without a word. */
public final class ApplicationSettings {
  /** The folders of the included files, if the setting that they begin with is empty. */
  private static final Set<String> ROOTLESS = Set.of("/journal", "/journal/raft", "/raft");

  private ApplicationSettings() {}

  /**
   * Checks Pekko's version, the place of the include, the folders and the serializer.
   *
   * @throws ConfigException with the setting and the remedy
   */
  public static void check(ActorSystem<?> system) {
    SupportedPekko.check(system);
    Config config = system.settings().config();
    IncludeOrder.check(config, system.dynamicAccess().classLoader());
    requireFolders(config);
    requireKryo(system);
  }

  /** Refuses a folder that an include has derived from an empty setting. */
  public static void requireFolders(Config config) {
    requireFolder(config, "troupe.journal.dir", "troupe.cluster.data");
    if (!config.getString("troupe.journal.dir").isBlank()) {
      requireFolder(config, "troupe.raft.snapshot-dir", "troupe.journal.dir");
    }
  }

  /** Pekko's local provider drops what is sent to another node. */
  public static void requireRemoting(ActorSystem<?> system, Collection<String> others) {
    if (system.address().hasLocalScope() && others.stream().anyMatch(it -> it.contains("@"))) {
      throw new ConfigException.BadValue(
          "pekko.actor.provider", "must be remote or cluster, to reach the members " + others);
    }
  }

  /** A setting in front of {@code ConfigFactory.load()} comes too late for a substitution. */
  private static void requireFolder(Config config, String key, String base) {
    ConfigValue folder = config.getValue(key);
    if (ROOTLESS.contains(config.getString(key))
        && IncludeOrder.FILES.stream()
            .anyMatch(file -> folder.origin().description().contains(file + ".conf"))) {
      throw new ConfigException.BadValue(
          key,
          "is %s, as %s was empty when the include was resolved: set that before ConfigFactory.load, or set this key too"
              .formatted(folder.unwrapped(), base));
    }
  }

  /** Of two bindings that fit equally, Pekko takes any. */
  private static void requireKryo(ActorSystem<?> system) {
    Serializer found = SerializationExtension.get(system).findSerializerFor(Configuration.NONE);
    if (found.identifier() != KryoSerializer.IDENTIFIER) {
      throw new ConfigException.BadValue(
          "pekko.actor.serialization-bindings",
          "give Troupe's messages to %s: bind an interface of your own, and no type as wide as java.lang.Record"
              .formatted(found.getClass().getName()));
    }
  }
}
