package dev.troupe.mapreduce.leftover;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Finds the folders in {@link JobPaths#ROOT} whose clients have gone.
 *
 * <p>The age of a folder's newest file outlasts restarts of the registry. But the clock may jump,
 * and no client can renew its {@link FolderLease} while the cluster is down. So the registry must
 * also have watched the folder stay unchanged for a while.
 */
public final class FolderSweep {

  /** Between two checks. */
  public static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Duration LONGEST_WATCH = Duration.ofMinutes(10);

  /** Further folders get their turn when these have gone. */
  private static final int MAX_FOLDERS = 1_000;

  private record Watched(long changedMillis, long sinceNanos) {}

  private final JobFiles files;
  private final NodeClock clock;
  private final Duration abandonedAfter;
  private final Duration watch;
  private Map<String, Watched> watched = Map.of();

  public FolderSweep(JobFiles files, NodeClock clock, Duration abandonedAfter) {
    this.files = files;
    this.clock = clock;
    this.abandonedAfter = abandonedAfter;
    this.watch = abandonedAfter.compareTo(LONGEST_WATCH) < 0 ? abandonedAfter : LONGEST_WATCH;
  }

  /** When each folder has last changed, by name. Asks one at a time, so jobs do not wait. */
  public CompletionStage<SortedMap<String, Long>> check() {
    return files.names(JobPaths.ROOT).thenCompose(this::lastChanges);
  }

  private CompletionStage<SortedMap<String, Long>> lastChanges(List<String> names) {
    SortedMap<String, Long> changes = new TreeMap<>();
    CompletionStage<Void> asked = completedFuture(null);
    for (String name : names.subList(0, Math.min(MAX_FOLDERS, names.size()))) {
      asked =
          asked
              .thenCompose(before -> files.lastChange(JobPaths.folder(name)))
              .thenAccept(last -> last.ifPresent(millis -> changes.put(name, millis)));
    }
    return asked.thenApply(all -> changes);
  }

  /**
   * The names of the folders to delete.
   *
   * @param changes the result of {@link #check}
   * @param inUse whether a job needs the folder of this name now
   */
  public List<String> abandoned(SortedMap<String, Long> changes, Predicate<String> inUse) {
    long now = clock.monotonicNanos();
    Map<String, Watched> unused = new HashMap<>();
    List<String> abandoned = new ArrayList<>();
    changes.forEach(
        (name, millis) -> {
          if (inUse.test(name)) {
            return;
          }
          Watched before = watched.get(name);
          long since = before != null && before.changedMillis == millis ? before.sinceNanos : now;
          unused.put(name, new Watched(millis, since));
          if (isAbandoned(clock.wallMillis() - millis, now - since)) {
            abandoned.add(name);
          }
        });
    watched = unused;
    return abandoned;
  }

  /** After a check has failed: clients may not have reached the file system either. */
  public void watchAnew() {
    watched = Map.of();
  }

  /** The watch alone suffices in the end, as a file may be dated far ahead. */
  private boolean isAbandoned(long ageMillis, long watchedNanos) {
    return watchedNanos >= abandonedAfter.toNanos()
        || (ageMillis >= abandonedAfter.toMillis() && watchedNanos >= watch.toNanos());
  }
}
