package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.restore.RestoreRun;
import dev.troupe.app.status.KnownCluster;
import java.io.IOException;

/**
 * One service's part of a {@link Generation}, for one run of saving, checking or restoring. Its
 * constructor takes its file, the {@link Selection} and the {@link Clients}.
 */
public interface ServiceBackup {
  Report save(KnownCluster cluster) throws IOException;

  /** Throws a {@link CommandFailure} if it is damaged. */
  Report check();

  /** The figures of {@link #check}, with as little reading as they need. */
  default Report summary() throws IOException {
    return check();
  }

  /** Whether it has the path of its {@link Selection}. */
  default boolean hasSelected() throws IOException {
    return false;
  }

  /** A part that is restored from its own generation alone, which the users are not. */
  interface Data extends ServiceBackup {
    /** Throws a {@link CommandFailure} if a restore would meet data that are there. */
    void requireFree(KnownCluster cluster) throws IOException;

    Report restore(KnownCluster cluster, boolean resume, RestoreRun run) throws IOException;
  }
}
