package dev.troupe.journal;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The read journal plugin {@code troupe.read-journal}: queries of the node's data folder. */
public final class ReadJournalPlugin extends StreamReadJournalProvider {

  /** Started by Pekko, with the section {@code troupe.read-journal}. */
  public ReadJournalPlugin(ExtendedActorSystem system, Config config) {
    super(
        system,
        config,
        new FolderStreams(
            system, system.settings().config().getConfig(config.getString("write-plugin"))));
  }
}
