package dev.troupe.mapreduce;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.mapreduce.leftover.FolderLease;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** {@code troupe.mapreduce}, read once and checked; {@code reference.conf} says what each means. */
@InternalApi
public record MapReduceSettings(
    int slots,
    Duration heartbeatInterval,
    Duration workerTimeout,
    Duration returnTimeout,
    Duration checkInterval,
    Patience patience,
    Limits limits,
    Shuffle shuffle,
    Client client) {

  private static final String PATH = "troupe.mapreduce.";
  private static final Duration TICK = Duration.ofMillis(10);

  /** Pekko kills an actor that asks for a timer of more than 248 days; a longer wait is cut. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(24);

  /** When a task is run a second time though its attempt goes on. */
  public record Patience(
      Duration stallTimeout, double slowFactor, double backupFactor, Duration slowLeast) {}

  /** How much the registry takes on. */
  public record Limits(
      int jobsAtOnce,
      int waitingJobs,
      int history,
      int mapTasks,
      int reduceTasks,
      Duration abandonedAfter,
      Duration preemptAfter) {}

  /** {@code troupe.mapreduce.shuffle}. */
  public record Shuffle(
      int piece,
      int window,
      Duration repeatAfter,
      Duration giveUpAfter,
      int reads,
      int waitingReads,
      boolean localReads) {}

  /** {@code troupe.mapreduce.client}. */
  public record Client(Duration repeatAfter, Duration timeout) {}

  /**
   * Reads them from an application's configuration.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static MapReduceSettings of(Config config) {
    Duration heartbeat =
        atMost(LONGEST_WAIT.dividedBy(4), duration(config, "heartbeat-interval", TICK));
    Duration repeat = duration(config, "shuffle.repeat-after", TICK);
    return new MapReduceSettings(
        count(config, "slots", 0, 256),
        heartbeat,
        duration(config, "worker-timeout", heartbeat.plusMillis(1)),
        duration(config, "return-timeout", Duration.ZERO),
        duration(config, "check-interval", TICK),
        new Patience(
            duration(config, "stall-timeout", TICK),
            factor(config, "slow-factor"),
            factor(config, "backup-factor"),
            duration(config, "slow-least", Duration.ZERO)),
        new Limits(
            count(config, "jobs-at-once", 1, 64),
            count(config, "waiting-jobs", 1, 100_000),
            count(config, "history", 1, 10_000),
            count(config, "map-tasks", 1, 200_000),
            count(config, "reduce-tasks", 1, 10_000),
            duration(config, "abandoned-after", FolderLease.RENEWAL.multipliedBy(4)),
            duration(config, "preempt-after", Duration.ZERO)),
        new Shuffle(
            bytes(config, "shuffle.piece", 1 << 10, 1 << 20),
            count(config, "shuffle.window", 1, 64),
            repeat,
            duration(config, "shuffle.give-up-after", repeat),
            count(config, "shuffle.reads", 1, 256),
            count(config, "shuffle.waiting-reads", 1, 1_000_000),
            config.getBoolean(PATH + "shuffle.local-reads")),
        new Client(
            duration(config, "client.repeat-after", TICK),
            duration(config, "client.timeout", TICK)));
  }

  private static int count(Config config, String key, int min, int max) {
    int value = config.getInt(PATH + key);
    return require(config, key, value >= min && value <= max, min + " to " + max, value);
  }

  private static int bytes(Config config, String key, int min, int max) {
    long value = config.getBytes(PATH + key);
    return require(
        config, key, value >= min && value <= max, min + " to " + max + " bytes", (int) value);
  }

  private static double factor(Config config, String key) {
    double value = config.getDouble(PATH + key);
    return require(config, key, value >= 1, "at least 1", value);
  }

  private static Duration duration(Config config, String key, Duration min) {
    Duration value = config.getDuration(PATH + key);
    String rule = "at least " + min.toMillis() + " ms";
    return atMost(LONGEST_WAIT, require(config, key, value.compareTo(min) >= 0, rule, value));
  }

  private static Duration atMost(Duration max, Duration value) {
    return value.compareTo(max) > 0 ? max : value;
  }

  private static <T> T require(Config config, String key, boolean holds, String rule, T value) {
    if (!holds) {
      throw new ConfigException.BadValue(
          config.getValue(PATH + key).origin(), PATH + key, "must be " + rule + ", is " + value);
    }
    return value;
  }
}
