package dev.troupe.tx;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.MastersJournal;
import dev.troupe.tx.site.IndexSettings;
import dev.troupe.tx.xa.XaPool;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.tx}; reference.conf explains each key. */
@InternalApi
public record TxSettings(
    Concurrency concurrency,
    Deadlocks deadlocks,
    Duration timeLimit,
    Duration voteTimeout,
    Duration commitTimeout,
    Duration resendInterval,
    Duration maxBackoff,
    int maxTransactions,
    int maxBytes,
    int keptOutcomes,
    int oldVersionBytes,
    int snapshotEvents,
    String journalPlugin,
    String snapshotPlugin) {

  /** A request that waits for a lock is repeated ever more seldom, down to one in so many. */
  public static final int MAX_INTERVALS = 5;

  /** How a participant keeps transactions apart (§12.2). */
  public enum Concurrency {
    LOCKING,
    OPTIMISTIC
  }

  /** What is done about transactions that would wait for each other. */
  public enum Deadlocks {
    WOUND_WAIT,
    DETECT
  }

  private static final String SECTION = "troupe.tx.";

  /** Throws a {@link ConfigException} that names the key of a bad value. */
  public static TxSettings of(Config config) {
    IndexSettings.of(config);
    XaPool.Settings.of(
        config); // a participant reads both later, where nobody would see the failure
    return new TxSettings(
        choice(config, "concurrency", Concurrency.values()),
        choice(config, "deadlocks", Deadlocks.values()),
        time(config, "time-limit"),
        time(config, "vote-timeout"),
        time(config, "commit-timeout"),
        time(config, "resend-interval"),
        time(config, "max-backoff"),
        number("max-transactions", config::getLong, 10_000),
        number(
            "max-bytes", config::getBytes, config.getBytes("troupe.net.max-message-bytes") * 3 / 4),
        number("kept-outcomes", config::getLong, 1_000_000),
        number("old-version-bytes", config::getBytes, 1 << 30),
        number("snapshot-events", config::getLong, 1_000_000),
        plugin(config, "journal-plugin", "journal"),
        plugin(config, "snapshot-plugin", "snapshot-store"));
  }

  public TxSettings on(MastersJournal journal) {
    return new TxSettings(
        concurrency,
        deadlocks,
        timeLimit,
        voteTimeout,
        commitTimeout,
        resendInterval,
        maxBackoff,
        maxTransactions,
        maxBytes,
        keptOutcomes,
        oldVersionBytes,
        snapshotEvents,
        journal.journalPluginId(),
        journal.snapshotPluginId());
  }

  private static String plugin(Config config, String key, String kind) {
    String own = config.getString(SECTION + key);
    return own.isEmpty() ? config.getString("pekko.persistence." + kind + ".plugin") : own;
  }

  private static <E extends Enum<E>> E choice(Config config, String key, E[] all) {
    List<String> names =
        Stream.of(all).map(one -> one.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
    int index = names.indexOf(config.getString(SECTION + key).toLowerCase(Locale.ROOT));
    require(index >= 0, key, "one of " + names);
    return all[index];
  }

  private static Duration time(Config config, String key) {
    Duration time = config.getDuration(SECTION + key);
    require(time.toMillis() >= 1 && time.compareTo(Duration.ofDays(1)) <= 0, key, "1 ms to a day");
    return time;
  }

  private static int number(String key, ToLongFunction<String> read, long max) {
    long number = read.applyAsLong(SECTION + key);
    require(number >= 1 && number <= max, key, "1 to " + max);
    return (int) number;
  }

  private static void require(boolean good, String key, String wanted) {
    if (!good) {
      throw new ConfigException.BadValue(SECTION + key, "must be " + wanted);
    }
  }

  /** By so much a request may outlast its deadline. */
  public Duration longestPause() {
    return resendInterval().multipliedBy(MAX_INTERVALS);
  }
}
