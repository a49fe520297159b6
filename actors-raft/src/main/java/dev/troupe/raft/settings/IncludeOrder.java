package dev.troupe.raft.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.util.List;
import java.util.Optional;

/**
 * Finds a line of {@code application.conf} that one of Troupe's includes overrides from below. The
 * merged settings hide that line, so the file is read again, with and without those includes.
 */
final class IncludeOrder {
  static final List<String> FILES =
      List.of("troupe-cluster", "troupe-embedded", "troupe-replicated");

  private static final String FRAME_SIZE = "pekko.remote.artery.advanced.maximum-frame-size";

  /**
   * The default plugins are missing here: a file may include {@code troupe-replicated} for them.
   */
  private static final List<String> KEYS =
      List.of(
          "pekko.actor.provider",
          "pekko.remote.artery.canonical.hostname",
          FRAME_SIZE,
          "troupe.journal.dir",
          "troupe.raft.snapshot-dir",
          "troupe.masters.journal-plugin",
          "troupe.masters.snapshot-plugin");

  private IncludeOrder() {}

  static void check(Config inForce, ClassLoader loader) {
    ConfigParseOptions options = ConfigParseOptions.defaults().setClassLoader(loader);
    Optional<Config> whole = application(options, inForce);
    Optional<Config> own = application(options.setIncluder(new WithoutOurs(null)), inForce);
    if (whole.isEmpty() || own.isEmpty()) {
      return;
    }
    for (String key : KEYS) {
      if (inForce.hasPath(key) && isOverridden(key, own.get(), whole.get(), inForce)) {
        throw new ConfigException.BadValue(
            own.get().getValue(key).origin(),
            key,
            "Troupe's include below replaces it with %s: delete this line, or put the include first"
                .formatted(inForce.getString(key)));
      }
    }
  }

  private static boolean isOverridden(String key, Config own, Config whole, Config inForce) {
    String used = inForce.getString(key);
    if (!whole.getString(key).equals(used)) {
      return false; // the setting comes from somewhere else
    }
    return switch (key) {
      case FRAME_SIZE -> own.getBytes(key) > inForce.getBytes(key);
      case "pekko.actor.provider" -> own.getString(key).equals("cluster") && used.equals("remote");
      default -> !own.getString(key).equals(used);
    };
  }

  private static Optional<Config> application(ConfigParseOptions options, Config inForce) {
    try {
      return Optional.of(ConfigFactory.defaultApplication(options).withFallback(inForce).resolve());
    } catch (ConfigException notInUse) { // the program has its settings from elsewhere
      return Optional.empty();
    }
  }

  private record WithoutOurs(ConfigIncluder usual) implements ConfigIncluder {
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return usual == null ? new WithoutOurs(fallback) : this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
      return FILES.contains(what.replaceFirst("\\.conf$", ""))
          ? ConfigFactory.empty().root()
          : usual.include(context, what);
    }
  }
}
