package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a log that make one version: the newest whole checkpoint up to it, and the entries
 * after that.
 *
 * @param checkpoint its parts; none if the entries begin with version 0
 */
record LogSegment(long version, List<Entry> checkpoint, List<Entry> entries) {

  static final String FOLDER = "_delta_log";

  private static final Pattern ENTRY = Pattern.compile("(0\\d{19})\\.json");

  /** Classic, in several parts, or named by a UUID ("Checkpoint Naming Scheme"). */
  private static final Pattern CHECKPOINT =
      Pattern.compile(
          "(0\\d{19})\\.checkpoint(?:\\.parquet|\\.\\d{10}\\.(\\d{10})\\.parquet|\\.[\\p{XDigit}-]{36}\\.(?:json|parquet))");

  private static final Pattern VERSIONED =
      Pattern.compile("(?:0\\d{19}\\.)?(0\\d{19})\\.(?:json|crc|compacted\\.json|checkpoint\\..+)");

  /** The name that a version's files begin with. */
  static String name(long version) {
    return String.format(Locale.ROOT, "%020d", version);
  }

  /**
   * The version that an entry, a checkpoint or a checksum is of; the last one of a compacted range.
   */
  static Optional<Long> versionOf(String path) {
    Matcher name = VERSIONED.matcher(path.substring(path.lastIndexOf('/') + 1));
    return name.matches() ? Optional.of(Long.valueOf(name.group(1))) : Optional.empty();
  }

  /** Within its table. */
  static String entryPath(long version) {
    return FOLDER + "/" + name(version) + ".json";
  }

  /** A log's entries and whole checkpoints, by their versions. */
  record Listing(
      String table,
      NavigableMap<Long, Entry> entries,
      NavigableMap<Long, List<Entry>> checkpoints) {

    static Listing of(String table, List<Entry> files) {
      Listing log = new Listing(table, new TreeMap<>(), new TreeMap<>());
      Map<String, List<Entry>> parts = new HashMap<>();
      String folder = table + "/" + FOLDER + "/";
      for (Entry file : files) {
        String name = file.path().startsWith(folder) ? file.path().substring(folder.length()) : "";
        Matcher entry = ENTRY.matcher(name);
        Matcher checkpoint = CHECKPOINT.matcher(name);
        if (entry.matches()) {
          log.entries.put(Long.valueOf(entry.group(1)), file);
        } else if (checkpoint.matches() && file.length() > 0) {
          String count = checkpoint.group(2);
          List<Entry> found =
              parts.computeIfAbsent(
                  count == null ? name : checkpoint.group(1) + count, key -> new ArrayList<>());
          found.add(file);
          if (count == null || found.size() == Long.parseLong(count)) {
            log.checkpoints.put(Long.valueOf(checkpoint.group(1)), found);
          }
        }
      }
      return log;
    }

    /** -1 if the log has no version. */
    long latest() {
      return Math.max(
          entries.isEmpty() ? -1 : entries.lastKey(),
          checkpoints.isEmpty() ? -1 : checkpoints.lastKey());
    }

    /** The version from which on all entries are there; one past the latest if that has none. */
    long firstUnbroken() {
      long first = latest() + 1;
      while (entries.containsKey(first - 1)) {
        first--;
      }
      return first;
    }

    /** The first one from which entries lead to the latest version; -1 if they begin with 0. */
    long oldestCheckpoint() {
      long first = firstUnbroken();
      return first == 0 ? -1 : checkpoints.ceilingKey(first - 1);
    }

    /** Throws an {@link InvalidJobException} if a file of that version is missing. */
    LogSegment segment(OptionalLong wanted) {
      long version = wanted.orElse(latest());
      if (latest() < 0) {
        throw new InvalidJobException(
            "%s is no table of Delta Lake yet: its %s has no version".formatted(table, FOLDER));
      } else if (version > latest()) {
        throw new InvalidJobException(
            "%s has no version %s; its newest is %s".formatted(table, version, latest()));
      }
      Map.Entry<Long, List<Entry>> checkpoint = checkpoints.floorEntry(version);
      return checkpoint == null
          ? new LogSegment(version, List.of(), after(-1, version))
          : new LogSegment(version, checkpoint.getValue(), after(checkpoint.getKey(), version));
    }

    /** The entries that lead from one version to a later one. */
    List<Entry> after(long from, long version) {
      List<Entry> found = new ArrayList<>();
      for (long next = from + 1; next <= version; next++) {
        if (!entries.containsKey(next)) {
          Long later = checkpoints.higherKey(version);
          throw new InvalidJobException(
              "version %s of %s cannot be read, because %s is missing; %s"
                  .formatted(
                      version,
                      table,
                      entryPath(next),
                      later == null
                          ? "restore it, or copy the whole table again"
                          : "version " + later + " is the next that can"));
        }
        found.add(entries.get(next));
      }
      return found;
    }
  }
}
