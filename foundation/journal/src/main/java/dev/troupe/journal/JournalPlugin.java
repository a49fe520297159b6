package dev.troupe.journal;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.FolderStreams;
import dev.troupe.journal.plugin.StreamJournal;

/** The journal plugin {@code troupe.journal}: events in the node's data folder. */
public final class JournalPlugin extends StreamJournal {

  /** Started by Pekko, with the section {@code troupe.journal}. */
  public JournalPlugin(Config config) {
    super(config, system -> new FolderStreams(system, config));
  }
}
