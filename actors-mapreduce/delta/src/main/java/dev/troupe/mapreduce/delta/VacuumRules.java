package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.logged.DeletionVector;
import dev.troupe.mapreduce.upkeep.TableLog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which files a vacuum deletes. A refusal is an {@link InvalidJobException}.
 *
 * @param files how long a replaced file stays
 * @param log how long an entry stays; empty if the table keeps all
 */
record VacuumRules(Snapshot table, Instant now, Duration files, Optional<Duration> log) {
  private static final String OF_FILES = "delta.deletedFileRetentionDuration";
  private static final String OF_LOG = "delta.logRetentionDuration";
  private static final String CLEANUP = "delta.enableExpiredLogCleanup";
  private static final Pattern PERIOD =
      Pattern.compile("(?i)(?:interval +)?(\\d{1,6}) +(second|minute|hour|day|week)s?");
  private static final Pattern DATA = Pattern.compile("(?s).*\\.parquet|deletion_vector_.*\\.bin");

  /**
   * A file that the log does not name may be a running writer's, so no option deletes a younger
   * one.
   */
  private static final Duration UNKNOWN_FILES = Duration.ofDays(7);

  /** A writer whose files are this young counts as running. */
  private static final Duration RUNNING = Duration.ofHours(1);

  /**
   * A writer that has missed fewer versions finds the name of its own taken, whatever the
   * retention.
   */
  private static final int KEPT_VERSIONS = 10;

  static VacuumRules of(Snapshot table, TableLog.Retention asked) {
    Action properties = table.properties();
    Duration safe = fileRetention(properties).orElseThrow(() -> unreadable(table, OF_FILES));
    Duration log =
        period(properties.textOr(OF_LOG, "30 days")).orElseThrow(() -> unreadable(table, OF_LOG));
    Duration files = asked.retain().orElse(safe);
    if (files.compareTo(safe) < 0) {
      if (!asked.force()) {
        throw new InvalidJobException(
            "%s keeps old versions for %s, since readers and writers may still use them; add --force if none is running"
                .formatted(table.table, properties.textOr(OF_FILES, "7 days")));
      }
      log = Collections.min(List.of(log, files));
    } else if (asked.retain().isPresent()) {
      log = Collections.max(List.of(log, files));
    }
    boolean trims = !properties.textOr(CLEANUP, "").equalsIgnoreCase("false");
    return new VacuumRules(table, asked.now(), files, Optional.of(log).filter(time -> trims));
  }

  private static InvalidJobException unreadable(Snapshot table, String property) {
    return new InvalidJobException(
        "%s has %s = '%s', but Troupe reads only periods such as 'interval 7 days'"
            .formatted(table.table, property, table.properties().text(property)));
  }

  /** Empty if the property makes no sense. */
  static Optional<Duration> fileRetention(Action properties) {
    return period(properties.textOr(OF_FILES, "1 week"));
  }

  private static Optional<Duration> period(String text) {
    Matcher period = PERIOD.matcher(text.strip());
    return period.matches()
        ? Optional.of(
            ChronoUnit.valueOf(period.group(2).toUpperCase(Locale.ROOT) + "S")
                .getDuration()
                .multipliedBy(Long.parseLong(period.group(1))))
        : Optional.empty();
  }

  /** The last version up to which all are of this time or older. */
  static Optional<Long> newestAt(NavigableMap<Long, Long> times, Instant time) {
    return times.entrySet().stream()
        .takeWhile(version -> !Instant.ofEpochMilli(version.getValue()).isAfter(time))
        .map(Map.Entry::getKey)
        .reduce((earlier, later) -> later);
  }

  /** The paths of an action's data file and deletion vector. */
  static Stream<String> pathsOf(String table, Action file) {
    return Stream.concat(
        Stream.of(FilePaths.resolved(table, file.text("path"))),
        DeletionVectors.of(table, file)
            .map(DeletionVector::file)
            .filter(path -> !path.isEmpty())
            .stream());
  }

  private boolean isOlder(long millis, Duration time) {
    return !Instant.ofEpochMilli(millis).plus(time).isAfter(now);
  }

  /**
   * The data files and deletion vectors that go.
   *
   * @param listed those in the table's folder, listed after its log was read
   * @param removed when the log has last removed each path
   */
  List<Entry> expired(List<Entry> listed, Map<String, Long> removed) {
    Set<String> live = new HashSet<>();
    table.files().forEach(file -> pathsOf(table.table, file).forEach(live::add));
    List<Entry> expired = new ArrayList<>();
    for (Entry file : listed) {
      if (live.remove(file.path())) {
        continue;
      }
      boolean unknown = !removed.containsKey(file.path());
      if (unknown
          ? isData(file.path())
              && isOlder(file.modifiedMillis(), Collections.max(List.of(files, UNKNOWN_FILES)))
          : isOlder(removed.get(file.path()), files)) {
        expired.add(file);
      }
    }
    // The log may know a file under another path than the listing, which would then pass for
    // unknown.
    if (!live.isEmpty()) {
      throw new InvalidJobException(
          "the log of %s needs %s, which is not among the files in its folder, so nothing was deleted"
              .formatted(table.table, Collections.min(live)));
    }
    return expired;
  }

  /**
   * A writer that read the table before a short log's first entry could take a version's name
   * again.
   */
  void checkNoWriter(List<Entry> listed, Predicate<String> isLogged) {
    if (log.filter(time -> time.compareTo(Duration.ofDays(1)) < 0).isEmpty()) {
      return;
    }
    for (Entry file : listed) {
      if (isData(file.path())
          && !isLogged.test(file.path())
          && !isOlder(file.modifiedMillis(), RUNNING)) {
        throw new InvalidJobException(
            ("another writer seems to be at work, since %s is new and not in the log, so nothing was deleted; vacuum"
                    + " with a retention of a day or more, or when that file is committed or an hour old")
                .formatted(file.path()));
      }
    }
  }

  /**
   * Whether a writer of the table would put such a file there. An export in a folder of another
   * name stays.
   */
  private boolean isData(String path) {
    List<String> names = List.of(path.substring(table.table.length() + 1).split("/", -1));
    List<String> folders = names.subList(0, names.size() - 1);
    String prefix = table.properties().textOr("delta.randomPrefixLength", "2");
    return DATA.matcher(names.get(folders.size())).matches()
        && (folders.stream().allMatch(name -> name.indexOf('=') > 0)
            || (hasRandomPrefixes()
                && folders.size() == 1
                && String.valueOf(folders.get(0).length()).equals(prefix)));
  }

  /** Whether writers put the files into folders with short, random names. */
  private boolean hasRandomPrefixes() {
    return !table.mapping().isNone() || table.properties().isTrue("delta.randomizeFilePrefixes");
  }

  /**
   * The checkpoint before which the log goes ("Metadata Cleanup"). It takes each version's time.
   */
  Optional<Long> firstKept(NavigableMap<Long, Long> times, NavigableSet<Long> checkpoints) {
    return log.flatMap(time -> newestAt(times, now.minus(time)))
        .map(version -> checkpoints.floor(Math.min(version, table.version() - KEPT_VERSIONS)));
  }

  /** Says which of the table's properties keeps its log from being trimmed, if any. */
  Optional<String> whyLogStays() {
    return log.isEmpty()
        ? Optional.of("the log stays whole, as the table has " + CLEANUP + " = false")
        : Checkpoint.otherStatistics(table.properties())
            .map(
                property ->
                    "the log is trimmed only up to a checkpoint of another writer, such as Spark: Troupe writes none for a table with "
                        + property);
  }
}
