package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.testkit.sim.Sim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds each change of the table, each reader and each answer against a list of the rows. */
final class TableJudge {

  private final FileStore store;
  private final Sim sim;
  private final Map<String, TableRun> runs = new HashMap<>();
  private final List<List<String>> versions = new ArrayList<>();
  private final Set<String> committed = new HashSet<>();
  private final Set<String> ended = new HashSet<>();
  private final Set<String> keys = new HashSet<>();

  /** Those whose rows a later run may have replaced. */
  private final Set<String> outdatedKeys = new HashSet<>();

  /** Makes the table. */
  TableJudge(FileStore store, Sim sim) {
    this.store = store;
    this.sim = sim;
    store.put(TableRun.TABLE + "/day=0/first.csv", "run,number\nfirst,1\n".getBytes(UTF_8));
    versions.add(rowsIn(TableRun.TABLE));
    store.watchMerges(this::merged);
    store.watch(
        path -> {
          if (path.startsWith(TableRun.TABLE)) {
            sim.found(Rule.WHOLE_COMMIT, path + " has changed by itself");
          }
        });
  }

  void expect(TableRun run) {
    runs.put(run.id(), run);
  }

  /** The number of the table's present version. */
  int version() {
    return versions.size() - 1;
  }

  private List<String> rowsIn(String folder) {
    return TableRun.rowsOf(store, store.below(folder).keySet().stream());
  }

  private void merged(FolderMerge merge) {
    TableRun run = runs.get(merge.from().split("/", -1)[2]);
    if (!committed.add(run.id()) || (!run.key().isEmpty() && !keys.add(run.key()))) {
      sim.found(Rule.EFFECT_ONCE, run.id() + " repeats an earlier commit");
    } else if (ended.contains(run.id())) {
      sim.found(Rule.TRUE_STATUS, run.id() + " has committed after its end");
    }
    if (run.kind() != TableRun.Kind.APPEND) {
      outdatedKeys.addAll(keys);
    }
    List<String> expected = run.after(versions.get(version()));
    List<String> there = rowsIn(TableRun.TABLE);
    if (!there.equals(expected)) {
      sim.found(
          Rule.WHOLE_COMMIT,
          "%s (%s) leaves %s, not %s".formatted(run.id(), run.kind(), there, expected));
    }
    versions.add(there);
  }

  /** A reader that began at this version has listed these files. */
  void listed(int since, InputListing listing) {
    read(since, TableRun.rowsOf(store, listing.files().stream().map(FileTree.Entry::path)));
  }

  private void read(int since, List<String> rows) {
    if (!versions.subList(since, versions.size()).contains(rows)) {
      sim.found(Rule.ONE_VERSION, "no version since " + since + " has the rows " + rows);
    }
  }

  /** Whether a run may be refused so: it is wrong to fail for any other cause. */
  static boolean isConflict(TableRun run, String why) {
    return run.kind() == TableRun.Kind.APPEND
        ? run.spec().parameters().containsKey(Unconfirmed.PARAMETER)
            && why.contains("the same command")
        : run.kind() != TableRun.Kind.COPY && why.contains("has changed since this run began");
  }

  /** Whether a repeat may be refused so. */
  boolean isOutdated(TableRun run, String why) {
    return outdatedKeys.contains(run.key()) && why.contains("may since have been replaced");
  }

  /**
   * An owner has heard of a run's end.
   *
   * @param since the table's version when it was first submitted
   */
  void ended(JobStatus status, int since) {
    TableRun run = runs.get(status.job());
    ended.add(run.id());
    if (status.phase() == JobPhase.FAILED) {
      boolean good =
          status.error().equals(JobStatus.KILLED)
              || isConflict(run, status.error())
              || isOutdated(run, status.error());
      if (!good || committed.contains(run.id())) {
        sim.found(Rule.TRUE_STATUS, "committed: " + committed.contains(run.id()) + ", " + status);
      }
    } else if (run.kind() == TableRun.Kind.COPY) {
      read(since, rowsIn(run.spec().outputFolder()));
    } else if (run.key().isEmpty()
        ? !committed.contains(run.id())
        : versions.subList(since, versions.size()).stream()
            .noneMatch(rows -> rows.containsAll(run.rows()))) {
      sim.found(Rule.TRUE_STATUS, "the table has not had its rows, but " + status);
    }
  }

  long commits(WriteMode mode) {
    return committed.stream().filter(id -> runs.get(id).kind().mode == mode).count();
  }
}
