package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StreamReader;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * The journal that {@code troupe.read-journal} reads. A journal that is not in the node's folder
 * names its own read journal in its section.
 *
 * @param settings a read journal's section, with that journal as its {@code write-plugin}
 */
public record QueriedJournal(Config settings, StreamReader reader) {
  private static final String WRITE_PLUGIN = "write-plugin";
  private static final String READ_JOURNAL = ".read-journal";
  private static final String LOCAL = "troupe.journal";

  public static QueriedJournal of(ActorSystem system, Config section) {
    Config all = system.settings().config();
    String named = section.getString(WRITE_PLUGIN);
    if (!named.isEmpty()) {
      return of(system, section, named);
    }
    String usual = all.getString("pekko.persistence.journal.plugin");
    if (usual.isEmpty() || !all.hasPath(usual + READ_JOURNAL)) {
      return of(system, section, LOCAL);
    }
    QueriedJournal journal = of(system, section, usual);
    return all.getString(LOCAL + ".dir").isBlank()
        ? journal
        : journal.unlessInUse(system, of(system, section, LOCAL));
  }

  private static QueriedJournal of(ActorSystem system, Config section, String journal) {
    Config all = system.settings().config();
    if (!all.hasPath(journal + READ_JOURNAL)) {
      return new QueriedJournal(
          reading(section, journal), new FolderStreams(system, all.getConfig(journal)));
    }
    String plugin = all.getString(journal + READ_JOURNAL);
    return new QueriedJournal(
        reading(all.getConfig(plugin), journal),
        PersistenceQuery.get(system).getReadJournalFor(TroupeReadJournal.class, plugin).reader());
  }

  private static Config reading(Config section, String journal) {
    return section.withValue(WRITE_PLUGIN, ConfigValueFactory.fromAnyRef(journal));
  }

  /** The queries fail if the application writes to both journals, as they might mean either. */
  private QueriedJournal unlessInUse(ActorSystem system, QueriedJournal local) {
    CompletionStage<Void> check =
        new Queries(system, local.settings, local.reader)
            .persistenceIds(false)
            .runWith(Sink.headOption(), system)
            .exceptionally(failingDisk -> Optional.empty())
            .thenAccept(id -> id.ifPresent(this::refuse));
    return new QueriedJournal(settings, new Checked(check, reader));
  }

  private void refuse(String localId) {
    throw new ConfigException.BadValue(
        TroupeReadJournal.IDENTIFIER + "." + WRITE_PLUGIN,
        "must say which journal to query: %s is the default one, but %s has events too, of %s"
            .formatted(settings.getString(WRITE_PLUGIN), LOCAL, localId));
  }

  private record Checked(CompletionStage<Void> check, StreamReader reader) implements StreamReader {
    @Override
    public CompletionStage<Page> read(byte[] stream, long from, long to, int max) {
      return check.thenCompose(passed -> reader.read(stream, from, to, max));
    }

    @Override
    public CompletionStage<Void> indexSlices(SliceIndex.Step step) {
      return reader.indexSlices(step);
    }
  }
}
