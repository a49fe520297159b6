package dev.troupe.mapreduce.task.child;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.mapreduce.task.EngineSettings;
import java.time.Duration;

/**
 * {@code troupe.mapreduce.task}, read once and checked; {@code reference.conf} says what each key
 * means.
 */
public record ChildSettings(
    EngineSettings engine, int logBytes, Duration keepIdle, Duration checkInterval) {

  private static final String PATH = "troupe.mapreduce.task.";

  /**
   * Reads an application's configuration.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static ChildSettings of(Config config) {
    return new ChildSettings(
        new EngineSettings(
            (int) bytes(config, "sort-buffer", 1 << 20, 1 << 30),
            (int) number(config, "merge-fan-in", 2, 1_000),
            config.getBoolean(PATH + "deflate")),
        (int) bytes(config, "log-limit", 1 << 10, 1 << 30),
        duration(config, "keep-idle"),
        duration(config, "check-interval"));
  }

  /** How long a JVM without a job waits for one; zero if each job has its own. */
  public static Duration keepWarm(Config config) {
    Duration value = config.getDuration(PATH + "keep-warm");
    checked(config, "keep-warm", value.toMillis(), 0, Duration.ofDays(1).toMillis());
    return value;
  }

  private static long bytes(Config config, String key, long min, long max) {
    return checked(config, key, config.getBytes(PATH + key), min, max);
  }

  private static long number(Config config, String key, long min, long max) {
    return checked(config, key, config.getLong(PATH + key), min, max);
  }

  private static Duration duration(Config config, String key) {
    Duration value = config.getDuration(PATH + key);
    checked(config, key, value.toMillis(), 10, 3_600_000);
    return value;
  }

  private static long checked(Config config, String key, long value, long min, long max) {
    if (value < min || value > max) {
      throw new ConfigException.BadValue(
          config.getValue(PATH + key).origin(),
          PATH + key,
          "must be from %s to %s, not %s".formatted(min, max, value));
    }
    return value;
  }
}
