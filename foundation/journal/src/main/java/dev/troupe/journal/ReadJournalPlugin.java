package dev.troupe.journal;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.QueriedJournal;
import dev.troupe.journal.plugin.StreamReadJournalProvider;
import org.apache.pekko.actor.ExtendedActorSystem;

/** The read journal plugin {@code troupe.read-journal}: queries of the application's journal. */
public final class ReadJournalPlugin extends StreamReadJournalProvider {

  /** Started by Pekko, with the section {@code troupe.read-journal}. */
  public ReadJournalPlugin(ExtendedActorSystem system, Config config) {
    this(system, QueriedJournal.of(system, config));
  }

  private ReadJournalPlugin(ExtendedActorSystem system, QueriedJournal journal) {
    super(system, journal.settings(), journal.reader());
  }
}
