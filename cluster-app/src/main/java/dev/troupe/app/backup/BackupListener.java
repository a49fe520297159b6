package dev.troupe.app.backup;

import dev.troupe.app.backup.BackupFolder.Service;

/** Hears what a command has done, service by service. */
public interface BackupListener {
  void done(Service service, int generation, Report report);

  /** Of a user or a key that a restore has dealt with. */
  void changed(String what, String how);

  /** No failure, but the user must know. */
  void leftOut(String service, String why);

  /** The command goes on, and then exits with 1. */
  void failed(String what, String why);
}
