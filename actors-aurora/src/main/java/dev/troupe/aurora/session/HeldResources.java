package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Engine;
import dev.troupe.aurora.engine.Query;
import dev.troupe.aurora.session.Outcome.Answer;
import dev.troupe.aurora.session.Outcome.Done;
import dev.troupe.aurora.volume.Volume;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a {@link Session} has taken and must give back. Each part may be null. */
final class HeldResources {
  private static final Query BEGIN = Query.of("BEGIN");

  private final Database database;

  // Of a reading transaction, or a single read.
  Volume.Snapshot snapshot;
  ReadSet reads;

  // Of a writing transaction.
  Engine writer;
  Volume.Transaction transaction;

  HeldResources(Database database) {
    this.database = database;
  }

  /** A future that may be cancelled. A snapshot that comes after that is closed. */
  static <T extends Volume.Snapshot> CompletableFuture<T> cancellable(CompletionStage<T> stage) {
    CompletableFuture<T> own = new CompletableFuture<>();
    stage.whenComplete(
        (value, error) -> {
          if (error != null) {
            own.completeExceptionally(error);
          } else if (!own.complete(value)) {
            value.close();
          }
        });
    return own;
  }

  /** Notes what a reading transaction has learnt. */
  void remember(Call call, Answer answer) {
    reads = reads == null ? ReadSet.at(snapshot.lsn()) : reads;
    if (call.op() == Call.Op.READ) {
      reads =
          answer instanceof Done done && done.spool() == 0
              ? reads.plus(call.query(), done.results())
              : reads.forgotten();
    }
  }

  /** Moves from the snapshot, if there is one, to the end of the log. It has the turn. */
  void beginWriting(Volume.Transaction begun, Job job) {
    transaction = begun;
    try (Run run = new Run(database, writer, job, false)) {
      writer.moveTo(transaction);
      if (job.isInTransaction()) {
        run.query(BEGIN);
      }
      if (reads != null) {
        reads.validate(transaction.lsn(), run::query);
      }
    }
    releaseSnapshot();
  }

  /** Appends what its writing transaction has changed to the log. */
  Volume.Commit commit() {

    return database.groupCommit.commit(
        database.writer.waiters(), () -> writer.commit(database.volume, transaction));
  }

  void release() {
    releaseTurn();
    releaseSnapshot();
  }

  void releaseTurn() {
    if (transaction != null) {
      transaction.close();
      transaction = null;
    }
    if (writer != null) {
      database.writer.give(writer);
      writer = null;
    }
  }

  private void releaseSnapshot() {
    if (snapshot != null) {
      snapshot.close();
      snapshot = null;
    }
    reads = null;
  }
}
