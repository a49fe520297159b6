package dev.troupe.app.frangipani.cli;

import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.frangipani.FsConnection;

/** A command that only Frangipani has. */
abstract class FsBase extends FileCommand {
  /** Returns the exit status. */
  abstract int work(FsConnection connection);

  @Override
  public final void work(RemoteFiles files) {
    status = work(((FrangipaniFiles) files).connection());
  }
}
