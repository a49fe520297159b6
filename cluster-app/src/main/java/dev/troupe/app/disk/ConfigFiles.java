package dev.troupe.app.disk;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigResolveOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Parses files of settings, and those they include, by their byte-order marks: the library reads
 * UTF-8 alone.
 */
public final class ConfigFiles {

  private static final int MOST_NESTED = 50;

  private ConfigFiles() {}

  /**
   * The settings of a file, not resolved. They may refer to its folder as {@code config-folder}.
   *
   * @throws ConfigException if it cannot be read or parsed
   */
  public static Config parse(Path file) {
    String folder = file.toAbsolutePath().normalize().resolveSibling("").toString();
    return parse(file, 0).withFallback(ConfigFactory.parseMap(Map.of("config-folder", folder)));
  }

  /** The same; no settings if there is no such file. */
  public static Config parseIfThere(Path file) {
    return Files.isRegularFile(file) && Files.isReadable(file)
        ? parse(file)
        : ConfigFactory.empty();
  }

  /** Reads a file, if it is there, and falls back on the defaults of all modules. */
  public static Config withDefaults(Path file) {
    return parseIfThere(file).withFallback(ConfigFactory.defaultReference()).resolve();
  }

  /** Replaces the substitutions that the file itself defines, and leaves the others open. */
  public static Config resolveOwn(Config parsed) {
    return parsed.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
  }

  /** A setting's text, unless it is missing or empty. */
  public static Optional<String> text(Config config, String key) {
    return Optional.of(key)
        .filter(config::hasPath)
        .map(config::getString)
        .filter(text -> !text.isEmpty());
  }

  private static Config parse(Path file, int depth) {
    if (depth > MOST_NESTED) {
      throw new ConfigException.Generic(file + " includes itself");
    }
    ConfigParseOptions options =
        ConfigParseOptions.defaults()
            .setAllowMissing(false)
            .setIncluder(new Includer(file, depth + 1, null));
    try {
      return TextFiles.isWide(file)
          ? ConfigFactory.parseString(
              TextFiles.read(file), options.setOriginDescription(file.toString()))
          : ConfigFactory.parseFile(file.toFile(), options);
    } catch (IOException e) {
      throw new ConfigException.IO(ConfigOriginFactory.newFile(file.toString()), e.getMessage(), e);
    }
  }

  private static boolean isWide(Path file) {
    try {
      return TextFiles.isWide(file);
    } catch (IOException e) {
      return false; // the library meets the same error, and knows whether the file is required
    }
  }

  /** Leaves to the library's own includer all that it can read. */
  private record Includer(Path from, int depth, ConfigIncluder library)
      implements ConfigIncluder, ConfigIncluderFile {

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return new Includer(from, depth, fallback);
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
      String full = name.matches(".*\\.(conf|json|properties)") ? name : name + ".conf";
      ConfigParseable found = context.relativeTo(full);
      String known = found == null ? null : found.origin().filename();
      Path file = known == null ? from.resolveSibling(full) : Path.of(known);
      // The library does not know where a file lies that it was given as a string.
      boolean ours = known == null ? isWide(from) && Files.isRegularFile(file) : isWide(file);
      return ours ? parse(file, depth).root() : library.include(context, name);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
      return isWide(file.toPath())
          ? parse(file.toPath(), depth).root()
          : ((ConfigIncluderFile) library).includeFile(context, file);
    }
  }
}
