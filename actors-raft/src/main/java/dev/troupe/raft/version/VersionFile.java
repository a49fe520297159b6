package dev.troupe.raft.version;

import static dev.troupe.raft.version.UpgradeRules.EARLIER;
import static dev.troupe.raft.version.UpgradeRules.OLDEST;
import static dev.troupe.raft.version.UpgradeRules.PROGRAM;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.disk.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Keeps a node's floor and version across restarts. The floor is also the format of the node's
 * journal, which an older program refuses to open.
 */
final class VersionFile {
  private static final String JOURNAL = "troupe.journal.dir";

  private final ActorSystem<?> system;
  private final boolean hasJournal;
  private final Path file;
  private int journalFormat = OLDEST;

  VersionFile(ActorSystem<?> system) {
    Config config = system.settings().config();
    this.system = system;
    this.hasJournal = !config.getString(JOURNAL).isBlank();
    this.file =
        Path.of(
            config.getString(hasJournal ? JOURNAL : "troupe.raft.snapshot-dir"), "cluster-version");
  }

  Standing read(int offered) {
    if (!Files.exists(file)) {
      return new Standing(
          offered, EARLIER, EARLIER, EARLIER, hasJournal && isJournalNew(), PROGRAM);
    }
    Config kept = ConfigFactory.parseFile(file.toFile());
    return new Standing(
        offered, EARLIER, kept.getInt("floor"), kept.getInt("version"), false, PROGRAM);
  }

  private boolean isJournalNew() {
    try {
      return TroupeJournal.ifUsed(system).map(TroupeJournal::isNew).orElse(true);
    } catch (JournalException toldByItsUsers) {
      return false;
    }
  }

  /** Writes what has changed. A journal that is made later gets its format at a later call. */
  void update(Standing before, Standing now) throws IOException {
    if (hasJournal && journalFormat < now.floor()) {
      var journal = TroupeJournal.ifUsed(system);
      if (journal.isPresent()) {
        journal.get().raiseFormat(now.floor());
        journalFormat = now.floor();
      }
    }
    if (now.floor() != before.floor() || now.version() != before.version()) {
      TextFile.replace(file, "floor = " + now.floor() + "\nversion = " + now.version() + "\n");
    }
  }
}
