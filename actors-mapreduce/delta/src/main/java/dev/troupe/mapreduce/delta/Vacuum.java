package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.upkeep.TableLog;
import dev.troupe.mapreduce.upkeep.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One run of a vacuum. It deletes files in the same step of GFS that makes a version, so no restore
 * can bring a file back between the decision and the deletion.
 */
final class Vacuum {
  /** One step of GFS changes at most 20,000 names. */
  private static final int AT_ONCE = 4_000;

  private static final int MAX_TRIES = 20;

  private final JobFiles files;
  private final LogFiles log;
  private final TableLog.Retention retention;
  private final String folder;
  private LogSegment.Listing listing;
  private Snapshot table;

  /** The paths that versions after the first check have named. */
  private final Set<String> touched = new HashSet<>();

  Vacuum(JobFiles files, String table, TableLog.Retention retention, String folder) {
    this.files = files;
    this.retention = retention;
    this.folder = folder;
    log = new LogFiles(LogSource.of(files), table);
  }

  TableLog.Vacuumed run() {
    List<Entry> logFiles = Tables.await(files.listing(List.of(log.folder()))).files();
    listing = LogSegment.Listing.of(log.table(), logFiles);
    table = Tables.await(log.snapshot(listing.segment(OptionalLong.empty()), true));
    Features.checkProtocol(table);
    TableProperties.checkForUpkeep(table);
    VacuumRules rules = VacuumRules.of(table, retention);
    NavigableMap<Long, Long> times = new TreeMap<>();
    Map<String, Long> removed = new HashMap<>();
    // A checkpoint drops tombstones after the table's own retention, which may be the shorter one.
    table.tombstones.values().forEach(file -> note(file, 0, removed));
    LogEntry.forEach(
        log,
        listing.entries().values(),
        entry -> {
          times.put(entry.version(), entry.millis());
          entry.all("remove").forEach(file -> note(file, entry.millis(), removed));
        });
    List<Entry> listed = dataFiles();
    List<Entry> data = new ArrayList<>(rules.expired(listed, removed));
    List<Entry> oldLog =
        rules
            .firstKept(times, listing.checkpoints().navigableKeySet())
            .map(first -> before(first, logFiles))
            .orElse(List.of());
    Set<String> logged = new HashSet<>(removed.keySet());
    table.files().forEach(file -> VacuumRules.pathsOf(log.table(), file).forEach(logged::add));
    catchUp();
    rules.checkNoWriter(listed, path -> logged.contains(path) || touched.contains(path));
    if (!retention.dryRun()) {
      // The log goes last and oldest first, as it tells the next vacuum what this one has left.
      List<String> paths = Stream.concat(data.stream(), oldLog.stream()).map(Entry::path).toList();
      Set<String> deleted = new HashSet<>();
      for (int from = 0; from < paths.size(); from += AT_ONCE) {
        deleted.addAll(delete(paths.subList(from, Math.min(paths.size(), from + AT_ONCE))));
      }
      data.removeIf(file -> !deleted.contains(file.path()));
    }
    return new TableLog.Vacuumed(data, oldLog, rules.whyLogStays());
  }

  private void note(Action file, long millis, Map<String, Long> removed) {
    long time =
        Math.max(millis, file.has("deletionTimestamp") ? file.number("deletionTimestamp") : 0);
    if (time > 0) {
      VacuumRules.pathsOf(log.table(), file).forEach(path -> removed.merge(path, time, Math::max));
    }
  }

  private List<Entry> dataFiles() {
    InputListing found = Tables.await(files.listing(List.of(log.table())));
    for (LoggedTable other : found.tables()) {
      if (other.folder().startsWith(log.table() + "/")) {
        throw new InvalidJobException(
            "the table %s lies within %s, so nothing was deleted; move it out"
                .formatted(other.folder(), log.table()));
      } else if (!other.isDelta()) {
        throw new InvalidJobException(
            "%s is a table of %s, whose log may need other files of %s, so nothing was deleted"
                .formatted(other.folder(), other.format(), log.table()));
      }
    }
    return found.files();
  }

  /** The log's files before a checkpoint, which has to be readable without them. */
  private List<Entry> before(long checkpoint, List<Entry> logFiles) {
    List<Entry> old =
        logFiles.stream()
            .filter(file -> file.path().lastIndexOf('/') == log.folder().length())
            .filter(
                file ->
                    LogSegment.versionOf(file.path())
                        .filter(version -> version < checkpoint)
                        .isPresent())
            .toList();
    if (!old.isEmpty()) {
      Tables.await(log.snapshot(listing.segment(OptionalLong.of(checkpoint)), false));
    }
    return old;
  }

  /** Reads only the new entries, so that it keeps up with a busy writer. */
  private void catchUp() {
    LogSegment.Listing now = Tables.await(log.list());
    long known = listing.latest();
    if (!Objects.equals(now.entries().get(known), listing.entries().get(known))) {
      throw LogEntry.madeAnew(table);
    }
    LogEntry.forEach(
        log,
        now.after(known, now.latest()),
        entry ->
            entry
                .all("add")
                .forEach(file -> VacuumRules.pathsOf(log.table(), file).forEach(touched::add)));
    listing = now;
    Features.checkProtocol(Tables.await(log.advance(table, now)));
  }

  private List<String> delete(List<String> paths) {
    for (int left = MAX_TRIES; left > 0; left--) {
      List<String> unused = paths.stream().filter(path -> !touched.contains(path)).toList();
      Action info =
          LogEntry.provenance(
                  folder, "VACUUM END", Map.of("status", "COMPLETED"), System.currentTimeMillis())
              .with("operationMetrics", Map.of("numDeletedFiles", String.valueOf(unused.size())));
      boolean done =
          LogEntry.commit(
              files, table, listing, List.of(Action.of("commitInfo", info)), unused, folder);
      catchUp();
      if (done) {
        return unused;
      }
    }
    throw new InvalidJobException(
        "other writers keep changing " + log.table() + "; run the command again");
  }
}
