package dev.troupe.net;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.port.SecretFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * One section of an application's configuration. Whoever asks for a value that is missing or out of
 * its bounds gets a {@link ConfigException} that names the key. A new system's settings class reads
 * through this.
 *
 * @param section such as {@code troupe.gfs}
 */
@InternalApi
public record CheckedConfig(Config config, String section) {

  private static final Duration MIN = Duration.ofMillis(1);
  private static final Duration MAX = Duration.ofDays(365);

  /** Pekko kills an actor that asks for a timer of more than 248 days; a longer wait is cut. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(24);

  public String text(String key) {
    return config.getString(path(key));
  }

  /** Whether the key exists, and is neither "" nor []. */
  public boolean has(String key) {
    return config.hasPath(path(key))
        && !List.of("", List.of()).contains(config.getAnyRef(path(key)));
  }

  public boolean isOn(String key) {
    return has(key) && config.getBoolean(path(key));
  }

  public IpNetworks networks(String key) {
    return IpNetworks.parse(has(key) ? config.getStringList(path(key)) : List.of())
        .orElseThrow(() -> bad(key, "must be " + IpNetworks.FORMS));
  }

  public Optional<Path> file(String key) {
    Optional<File> file = has(key) ? Optional.of(new File(text(key))) : Optional.empty();
    if (file.filter(it -> it.isDirectory() || !it.canRead()).isPresent()) {
      throw bad(key, "cannot read " + text(key));
    }
    return file.map(File::toPath);
  }

  /** The secret in the file that the key names. It must match the pattern, as the rule explains. */
  public Optional<String> secret(String key, String pattern, String rule) {
    try {
      return !has(key)
          ? Optional.empty()
          : Optional.of(
              SecretFile.text(key, file(key).orElseThrow())
                  .strip()
                  .lines()
                  .findFirst()
                  .filter(line -> line.matches(pattern))
                  .orElseThrow(() -> bad(key, "must hold one line of " + rule)));
    } catch (IOException e) {
      throw bad(key, e.getMessage());
    }
  }

  /** From 1 ms to 365 days. */
  public Duration duration(String key) {
    Duration value = config.getDuration(path(key));
    if (value.compareTo(MIN) < 0 || value.compareTo(MAX) > 0) {
      throw bad(key, "must be from 1 ms to 365 days");
    }
    return value;
  }

  /** A duration for which a timer is set. */
  public Duration timer(String key) {
    Duration value = duration(key);
    return value.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : value;
  }

  public int count(String key, int min, int max) {
    return (int) within(key, config.getInt(path(key)), min, max);
  }

  public long bytes(String key, long min, long max) {
    return within(key, config.getBytes(path(key)), min, max);
  }

  /** A system's {@code kept-free}, where {@code auto} stands for the node's. */
  public long keptFree(String key) {
    if (!text(key).equals("auto")) {
      return bytes(key, 0, Long.MAX_VALUE);
    }
    // GFS also runs without the journal's module, which has that setting.
    return config.hasPath("troupe.disk.kept-free")
        ? new CheckedConfig(config, "troupe.disk").bytes("kept-free", 0, Long.MAX_VALUE)
        : 512L << 20;
  }

  private long within(String key, long value, long min, long max) {
    if (value < min || value > max) {
      String bounds = max == Long.MAX_VALUE ? "at least " + min : min + " to " + max;
      throw bad(key, "must be " + bounds + ", but is " + value);
    }
    return value;
  }

  /** To be thrown where a value does not fit the others. */
  public ConfigException bad(String key, String why) {
    return new ConfigException.BadValue(config.getValue(path(key)).origin(), path(key), why);
  }

  private String path(String key) {
    return section + "." + key;
  }
}
