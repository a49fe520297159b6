package dev.troupe.app.migration;

import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a node's files of earlier releases say about its users. */
public final class UserFiles {
  private static final String NEW_JOURNAL = "users.new-journal";

  private UserFiles() {}

  /** Call it before the journal opens, after which a new one looks like one from before 0.4. */
  public static void markIfJournalIsNew(Path data) throws IOException {
    if (!Files.exists(data.resolve("journal/wal"))) {
      Disk.replace(
          Disk.createFolders(data).resolve(NEW_JOURNAL),
          "The cluster may have had users before this node's journal began.\n");
    }
  }

  /** Whether a release without users has created the node's journal. */
  public static boolean predatesUsers(Path data) {
    return Files.notExists(data.resolve(NEW_JOURNAL));
  }

  /** Where release 0.6 noted by default what had become of a seed file's users. */
  public static Path seedChangesIn(Path data) {
    return data.resolve("users.seed.changes");
  }
}
