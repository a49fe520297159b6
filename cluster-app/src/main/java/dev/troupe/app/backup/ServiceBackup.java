package dev.troupe.app.backup;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.backup.BackupFolder.Report;
import dev.troupe.app.ops.KnownCluster;
import java.io.IOException;

/** One service's part of a {@link BackupFolder}, for one run of saving, checking or restoring. */
interface ServiceBackup {
  /** Whether the folder has a finished one. */
  boolean exists();

  /** The former backup stays whole until the new one is. */
  Report save(KnownCluster cluster) throws IOException;

  /** Throws a {@link CommandFailure} if it is damaged. */
  Report check();

  /** Throws a {@link CommandFailure} if a restore would meet data that are there. */
  void requireFree(KnownCluster cluster) throws IOException;

  Report restore(KnownCluster cluster, boolean resume) throws IOException;
}
