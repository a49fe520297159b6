package dev.troupe.testkit.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.SerializationExtension;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The journal of a simulated node, on its {@link SimDisk}. Events go through the node's real
 * serializers. Tags are not kept: nothing in the simulation queries by them. Made by Pekko, by
 * name; not for callers.
 */
@InternalApi
public final class SimJournal extends AsyncWriteJournal {
  private final Incarnation life;
  private final SimDisk disk;
  private final Wire wire;

  /** Called by Pekko. */
  public SimJournal() {
    var system = context().system();
    life = Incarnations.of(system.settings().config());
    disk = life.disk;
    wire = new Wire(SerializationExtension.get(system), system.name());
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    // What was persisted at once is one record: it is there as a whole or not at all.
    List<Runnable> records = new ArrayList<>();
    for (AtomicWrite write : writes) {
      List<StoredEvents.Stored> events = new ArrayList<>();
      CollectionConverters.asJava(write.payload()).forEach(event -> events.add(stored(event)));
      records.add(
          () -> events.forEach(event -> disk.events().append(write.persistenceId(), event)));
    }
    return disk.store(life, records, List.of());
  }

  private StoredEvents.Stored stored(PersistentRepr event) {
    Object payload = event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload();
    return new StoredEvents.Stored(
        event.sequenceNr(), wire.pack(payload), event.manifest(), event.writerUuid());
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String entity, long toSequenceNr) {
    return disk.store(life, List.of(() -> disk.events().deleteTo(entity, toSequenceNr)), null);
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String entity, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return disk.load(
        life,
        () -> {
          disk.events().range(entity, from, to).stream()
              .limit(max)
              .forEach(stored -> replay.accept(restored(entity, stored)));
          return null;
        });
  }

  private PersistentRepr restored(String entity, StoredEvents.Stored stored) {
    return PersistentRepr.apply(
        wire.unpack(stored.payload()),
        stored.sequenceNr(),
        entity,
        stored.manifest(),
        false,
        ActorRef.noSender(),
        stored.writer());
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String entity, long from) {
    return disk.load(life, () -> disk.events().highest(entity));
  }
}
