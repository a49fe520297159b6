package dev.troupe.replicated;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.StreamReadJournalProvider;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The plugin that gives a {@link dev.troupe.journal.TroupeReadJournal} of the group's events. */
public final class RaftReadJournal extends StreamReadJournalProvider {
  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.replicated.read-journal";

  /** Started by Pekko, with the plugin's section. */
  public RaftReadJournal(ExtendedActorSystem system, Config config) {
    super(system, config, new GroupStreams(system));
  }
}
