package dev.troupe.frangipani;

import dev.troupe.frangipani.fsck.FsckRules;
import dev.troupe.frangipani.fsck.MetadataScan;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.petal.Snapshot;
import dev.troupe.frangipani.workstation.LiveMount;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the structure of a snapshot while all workstations go on. It does not read the bytes of
 * files.
 */
public final class Fsck {
  /** The snapshots that a check takes for itself, and deletes again, begin so. */
  public static final String SNAPSHOT_PREFIX = "fsck-";

  private static final Pattern OWN_SNAPSHOT = Pattern.compile(SNAPSHOT_PREFIX + "(\\d{1,18})-\\d+");
  private static final int MAX_ROUNDS = 8;

  /**
   * The result.
   *
   * @param bytes the sizes of all files
   * @param found by the first check
   * @param left by the last one, after the repairs
   */
  public record Report(
      long files, long directories, long bytes, List<Finding> found, List<Finding> left) {}

  private final FrangipaniClient live;
  private final LongConsumer progress;

  /** {@code progress} hears how many blocks a check has seen; it must not block. */
  public Fsck(FrangipaniClient live, LongConsumer progress) {
    this.live = live;
    this.progress = progress;
  }

  /** Of the disk as it is now. */
  public CompletionStage<Report> check() {
    return scan().thenApply(disk -> report(disk, FsckRules.check(disk)));
  }

  /** Of a snapshot that is there. */
  public CompletionStage<Report> check(String snapshot) {
    return scan(snapshot).thenApply(disk -> report(disk, FsckRules.check(disk)));
  }

  /** Checks and repairs in turn, as one repair may bring the next fault to light. */
  public CompletionStage<Report> repair() {
    return repair(MAX_ROUNDS);
  }

  private CompletionStage<Report> repair(int rounds) {
    return scan()
        .thenCompose(
            disk -> {
              List<FsckRules.Problem> problems = FsckRules.check(disk);
              Report first = report(disk, problems);
              if (problems.isEmpty() || rounds == 0) {
                return CompletableFuture.completedFuture(first);
              }
              CompletionStage<Void> done = CompletableFuture.completedFuture(null);
              for (FsckRules.Problem problem : problems) {
                // One that fails is found again by the next check.
                done =
                    done.thenCompose(
                        before ->
                            live.change(problem.finding().where(), problem.repair())
                                .exceptionally(failure -> null));
              }
              return done.thenCompose(all -> repair(rounds - 1))
                  .thenApply(
                      last ->
                          new Report(
                              last.files(),
                              last.directories(),
                              last.bytes(),
                              first.found(),
                              last.left()));
            });
  }

  private CompletionStage<MetadataScan> scan() {
    return live.map()
        .thenCompose(
            map ->
                live.run(
                    "fsck",
                    tx ->
                        map.snapshots().taken().stream()
                            .filter(snapshot -> isAbandoned(snapshot, tx.writer()))
                            .toList()))
        .thenCompose(this::delete)
        .thenCompose(
            tidy ->
                live.run(
                    "fsck",
                    tx -> SNAPSHOT_PREFIX + tx.writer().lease() + "-" + tx.writer().nextHandle()))
        .thenCompose(live::snapshot)
        .thenCompose(
            taken -> andFinally(scan(taken.name()), () -> live.deleteSnapshot(taken.name())));
  }

  /**
   * What follows runs on the default dispatcher: in the live workstation a long check would cost
   * its lease.
   */
  private CompletionStage<MetadataScan> scan(String name) {
    FrangipaniClient snapshot = live.mountSnapshot(name);
    return andFinally(MetadataScan.of(snapshot, progress), snapshot::unmount);
  }

  /** Of a check that was killed: its name has a lease that is over. */
  private static boolean isAbandoned(Snapshot snapshot, LiveMount mount) {
    Matcher own = OWN_SNAPSHOT.matcher(snapshot.name());
    return own.matches() && mount.isOver(Long.parseLong(own.group(1)));
  }

  private CompletionStage<Void> delete(List<Snapshot> snapshots) {
    CompletionStage<Void> done = CompletableFuture.completedFuture(null);
    for (Snapshot snapshot : snapshots) {
      done =
          done.thenCompose(
              before -> live.deleteSnapshot(snapshot.name()).exceptionally(byAnother -> null));
    }
    return done;
  }

  private <T> CompletionStage<T> andFinally(
      CompletionStage<T> work, Supplier<CompletionStage<Void>> tidy) {
    return work.exceptionally(failure -> null)
        .thenCompose(ended -> tidy.get())
        .thenComposeAsync(tidied -> work, live.executor());
  }

  private static Report report(MetadataScan disk, List<FsckRules.Problem> problems) {
    List<Finding> findings = problems.stream().map(FsckRules.Problem::finding).toList();
    long directories = disk.inodes.values().stream().filter(Inode::isDirectory).count();
    return new Report(
        disk.inodes.size() - directories,
        directories,
        disk.inodes.values().stream().mapToLong(Inode::dataBytes).sum(),
        findings,
        findings);
  }
}
