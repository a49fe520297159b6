package dev.troupe.journal.example;

import com.typesafe.config.Config;
import dev.troupe.journal.JournalMetrics;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.TroupeReadJournal;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.SourceProvider;

/** Code that the manual quotes, here for the compiler to check. */
final class Snippets {
  private Snippets() {}

  static JournalMetrics open(Behavior<Void> guardian, Config config) {
    ActorSystem<Void> system = ActorSystem.create(guardian, "app", config);
    TroupeJournal journal = TroupeJournal.get(system); // opens the folder now, or throws
    JournalMetrics now = journal.metrics(); // state, syncs, writes, bytes, queue
    return now;
  }

  static SupervisorStrategy onPersistFailure() {
    return SupervisorStrategy.restartWithBackoff(
        Duration.ofMillis(200), Duration.ofSeconds(10), 0.2);
  }

  static void query(ActorSystem<?> system) {
    TroupeReadJournal queries =
        PersistenceQuery.get(system)
            .getReadJournalFor(TroupeReadJournal.class, TroupeReadJournal.IDENTIFIER);
    queries.eventsByTag("orders", Offset.noOffset()).runForeach(System.out::println, system);
  }

  static SourceProvider<Offset, EventEnvelope<String>> slices(ActorSystem<?> system) {
    SourceProvider<Offset, EventEnvelope<String>> source =
        EventSourcedProvider.eventsBySlices(system, TroupeReadJournal.IDENTIFIER, "Cart", 0, 255);
    return source;
  }
}
