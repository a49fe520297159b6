package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.time.Duration;

/**
 * {@code troupe.gfs} of an application's configuration. Whoever asks for a value that is missing or
 * out of its bounds gets a {@link ConfigException} that names the key.
 */
record CheckedConfig(Config config) {

  private static final String PATH = "troupe.gfs.";
  private static final Duration LEAST = Duration.ofMillis(1);
  private static final Duration MOST = Duration.ofDays(365);

  /** Pekko kills an actor that asks for a timer of more than 248 days; a longer wait is cut. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(24);

  String text(String key) {
    return config.getString(PATH + key);
  }

  Duration duration(String key) {
    Duration value = config.getDuration(PATH + key);
    if (value.compareTo(LEAST) < 0 || value.compareTo(MOST) > 0) {
      throw bad(key, "must be from 1 ms to 365 days");
    }
    return value;
  }

  /** A duration for which a timer is set. */
  Duration timer(String key) {
    Duration value = duration(key);
    return value.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : value;
  }

  int count(String key, int least, int most) {
    return (int) within(key, config.getInt(PATH + key), least, most);
  }

  long bytes(String key, long least, long most) {
    return within(key, config.getBytes(PATH + key), least, most);
  }

  private long within(String key, long value, long least, long most) {
    if (value < least || value > most) {
      String bounds = most == Long.MAX_VALUE ? "at least " + least : least + " to " + most;
      throw bad(key, "must be " + bounds + ", but is " + value);
    }
    return value;
  }

  /** To be thrown where a value does not fit the others. */
  ConfigException bad(String key, String why) {
    return new ConfigException.BadValue(config.getValue(PATH + key).origin(), PATH + key, why);
  }
}
