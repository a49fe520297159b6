package dev.troupe.aurora;

import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/**
 * The database, from any node. Its dialect is SQLite's. Any thread may call, and a stage fails with
 * {@link SqlException}.
 */
public interface Aurora {
  /**
   * Opens a session whose statements run at the writer. This sends no message yet. On a node that
   * is cut off from the cluster, or while there is no writer, its reads may lack the newest
   * commits.
   */
  SqlSession session();

  /**
   * Opens a session that reads at a replica, this node's if it has one, and writes at the writer.
   * It reads its own writes and never goes back in time, but may lag behind other sessions.
   */
  SqlSession replicaSession();

  /**
   * Makes a SQLite file the database's whole content, or changes nothing. The file is checked
   * first, and a {@code -wal} file beside it is read too. Others go on with the old content
   * meanwhile, and what they write is replaced too.
   *
   * @param replace false refuses a database that has tables
   * @return the size of the database in bytes
   */
  CompletionStage<Long> importFile(Path file, boolean replace, Progress progress);

  /**
   * Writes one snapshot as a SQLite file, while writes go on. The file appears, or replaces an
   * older one, only when it is whole.
   *
   * @return its size in bytes
   */
  CompletionStage<Long> exportFile(Path file, Progress progress);

  /** Hears how far an import or export is. */
  @FunctionalInterface
  interface Progress {
    /** Hears nothing. */
    Progress NONE = (done, total) -> {};

    /** Called after each piece, with bytes. An exception ends the work, and nothing changes. */
    void moved(long done, long total);
  }
}
