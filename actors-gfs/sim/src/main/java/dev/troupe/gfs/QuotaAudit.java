package dev.troupe.gfs;

import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * What must hold in a {@link QuotaSimulation}. A limit that never changes is never exceeded. At the
 * end each use is what a walk through the listings counts, a user who deletes everything has all
 * her space back, and a write that is far too long is stopped before its end.
 */
final class QuotaAudit {
  static final String OUTER = "/a";
  static final String INNER = "/a/n";

  /** Its limits change during the run, also to less than its use. */
  static final String CHANGING = "/b";

  /** This folder, and all whose paths begin so, count for {@link #OUTER}. */
  static final String STAGING = "/.for-a";

  private static final long OUTER_BYTES = 100_000;
  private static final int REPLICATION = 3;
  private static final long CHUNK_BYTES = 4096L * REPLICATION;

  /** A request that waits for leases to end may be done after its client has died. */
  private static final Duration QUIET = Duration.ofMillis(2_500);

  private final Sim sim;
  private final Audit audit;

  QuotaAudit(Sim sim, Audit audit) {
    this.sim = sim;
    this.audit = audit;
  }

  void setQuotas() {
    List.of(INNER, CHANGING).forEach(path -> audit.ask(user -> user.gfs().mkdirs(path)));
    audit.ask(user -> user.gfs().setQuota(OUTER, OUTER_BYTES, 16));
    audit.ask(user -> user.gfs().setQuota(INNER, 30_000, 4));
    audit.ask(user -> user.gfs().setQuota(CHANGING, 40_000, 6));
    audit.ask(user -> user.gfs().makeStagingFolder(STAGING, OUTER));
  }

  /** Takes the quotas of {@link #INNER}. */
  List<Quota> withinLimits(List<Quota> quotas) {
    if (quotas.size() != 2
        || quotas.stream()
            .anyMatch(one -> one.usedBytes() > one.bytes() || one.usedFiles() > one.files())) {
      sim.found(Rule.WITHIN_QUOTA, quotas.toString());
    }
    return quotas;
  }

  void recount() {
    sim.runFor(QUIET);
    withinLimits(audit.ask(user -> user.gfs().quotas(INNER)));
    List<FileStatus> files = new ArrayList<>();
    walk("/", files);
    List<DeletedFile> deleted =
        audit.ask(user -> user.gfs().listDeleted("/").runWith(Sink.seq(), user.system()));
    List<Quota> quotas =
        audit.ask(user -> user.gfs().quotasBelow("/").runWith(Sink.seq(), user.system()));
    check(quotas.size() == 3, Rule.RECOUNT, quotas);
    for (Quota quota : quotas) {
      List<FileStatus> own = files.stream().filter(file -> countsFor(quota, file)).toList();
      long bytes = own.stream().mapToLong(QuotaAudit::bytes).sum();
      check(
          quota.usedFiles() == own.size() && quota.usedBytes() == bytes,
          Rule.RECOUNT,
          quota + ", but " + bytes + " bytes in " + own);
      recountDeleted(quota, deleted.stream().filter(one -> countsFor(quota, one.file())).toList());
    }
  }

  private void recountDeleted(Quota quota, List<DeletedFile> own) {
    long names =
        own.stream().map(DeletedFile::content).mapToLong(it -> it.files() + it.folders()).sum();
    long known = own.stream().mapToLong(one -> one.content().replicatedLength()).sum();
    long lastChunks = quota.deletedBytes() - known; // The listing does not tell files of records.
    check(
        quota.deletedFiles() == names && lastChunks >= 0 && lastChunks % CHUNK_BYTES == 0,
        Rule.RECOUNT,
        quota + ", but " + own);
    check(
        quota.path().equals(CHANGING)
            || own.size() == 1
            || (names <= quota.files() && quota.deletedBytes() <= quota.bytes()),
        Rule.DELETED_WITHIN_QUOTA,
        quota);
  }

  private void walk(String folder, List<FileStatus> found) {
    for (FileStatus file : audit.ask(user -> user.gfs().list(folder))) {
      found.add(file);
      if (file.kind() == FileKind.FOLDER) {
        walk(file.path(), found);
      }
    }
  }

  private static boolean countsFor(Quota quota, FileStatus file) {
    return (file.path() + "/").startsWith(quota.path() + "/")
        || (quota.path().equals(OUTER) && file.path().startsWith(STAGING));
  }

  private static long bytes(FileStatus file) {
    return file.length() * file.replication() + (file.kind() == FileKind.RECORDS ? CHUNK_BYTES : 0);
  }

  void emptyAndFillAgain() {
    for (FileStatus top : audit.ask(user -> user.gfs().list("/"))) {
      audit.ask(user -> user.gfs().delete(top.path(), true));
    }
    Throwable early = write(400_000);
    check(
        GfsException.isOverQuota(early) && !early.getMessage().contains("1,200,000"),
        Rule.WITHIN_QUOTA,
        early);
    sim.runFor(Duration.ofMillis(300)); // Its writer drops the draft.
    Throwable full = write((int) OUTER_BYTES / REPLICATION);
    check(full == null, Rule.SPACE_BACK, full);
  }

  /** Returns the failure, or null. */
  private Throwable write(int bytes) {
    return audit.ask(
        user ->
            Source.single(ByteString.fromArray(new byte[bytes]))
                .runWith(user.gfs().write(OUTER + "/all", WriteOptions.create()), user.system())
                .handle((file, failure) -> failure));
  }

  private void check(boolean holds, String rule, Object detail) {
    if (!holds) {
      throw sim.failure(rule, String.valueOf(detail));
    }
  }
}
