package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import dev.troupe.journal.ScalaReadJournal;
import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.stream.StreamReader;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** Gives Pekko the read journal of a {@link StreamJournal}, for Java and for Scala. */
public abstract class StreamReadJournalProvider implements ReadJournalProvider {
  private final Queries queries;

  /** The section {@code config} has the keys of {@code troupe.read-journal}. */
  protected StreamReadJournalProvider(
      ExtendedActorSystem system, Config config, StreamReader reader) {
    queries = new Queries(system, config, reader);
  }

  @Override
  public TroupeReadJournal javadslReadJournal() {
    return new TroupeReadJournal(queries);
  }

  @Override
  public ScalaReadJournal scaladslReadJournal() {
    return new ScalaReadJournal(queries);
  }
}
