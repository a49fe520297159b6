package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.StreamStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.PartialFunction;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * A journal plugin over a {@link StreamStore}. It serializes on its own thread, lets many writes be
 * in flight, and replays no faster than an actor handles its events.
 */
public abstract class StreamJournal extends AsyncWriteJournal {
  private final StreamStore store;
  private final WriteEncoder encoder;
  private final Replay.Source source;
  private final SkippedNumbers skipped = new SkippedNumbers();
  private final Replays replays = Replays.get(context().system());

  /** The request that Pekko is handling at this moment, and the children before it. */
  private record Asked(
      JournalProtocol.ReplayMessages request, ActorRef relay, Set<ActorRef> children) {}

  private Asked asked;
  private ActorRef writing;

  /** By persistence id: recoveries whose highest number is being read. */
  private final Map<String, List<ActorRef>> receivers = new ConcurrentHashMap<>();

  /** Reads {@code replay-batch} and {@code replay-dispatcher} from the plugin's section. */
  protected StreamJournal(Config config, Function<ClassicActorSystemProvider, StreamStore> open) {
    PersistenceInternals.check();
    store = open.apply(context().system());
    EventCodec codec = new EventCodec(context().system());
    encoder = new WriteEncoder(codec, store.largestWrite(), store.largestWriteSetting());
    Executor executor =
        context().system().dispatchers().lookup(config.getString("replay-dispatcher"));
    source =
        new Replay.Source(
            store::readForRecovery, codec, Math.max(1, config.getInt("replay-batch")), executor);
  }

  /** Pekko rejects a batch whose event adapter throws, and does not show it to the plugin. */
  @Override
  public Seq<AtomicWrite> preparePersistentBatch(Seq<PersistentEnvelope> batch) {
    try {
      return super.preparePersistentBatch(batch);
    } catch (Throwable rejected) {
      for (PersistentEnvelope envelope : CollectionConverters.asJava(batch)) {
        if (envelope instanceof AtomicWrite write) {
          skip(write);
        }
      }
      throw rejected;
    }
  }

  private void skip(AtomicWrite write) {
    skipped.add(write.persistenceId(), write.lowestSequenceNr(), write.highestSequenceNr());
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(
      Iterable<AtomicWrite> messages) {
    List<Operation.Write> writes = new ArrayList<>();
    List<Optional<Exception>> rejections = new ArrayList<>();
    String writer = "";
    for (AtomicWrite message : messages) {
      writer = message.payload().head().writerUuid();
      rejections.add(prepare(message, writes));
    }
    CompletionStage<Void> stored =
        writes.isEmpty()
            ? CompletableFuture.completedFuture(null)
            : store.write(writing, writer, writes);
    return Stages.toScala(stored.thenApply(done -> rejections));
  }

  /** Adds the write, or says why it can never be stored: then Pekko rejects it to the actor. */
  private Optional<Exception> prepare(AtomicWrite message, List<Operation.Write> writes) {
    try {
      long leftOut = skipped.before(message.persistenceId(), message.lowestSequenceNr());
      writes.addAll(encoder.encode(message, leftOut, store.nowMillis()));
      skipped.forget(message.persistenceId());
      return Optional.empty();
    } catch (Exception e) {
      skip(message);
      return Optional.of(e);
    }
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
    return Stages.toScala(store.deleteTo(writing, persistenceId, toSequenceNr));
  }

  /** The plugin interface does not say which actor asks; the request does. */
  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    if (message instanceof JournalProtocol.ReplayMessages request) {
      replay(request, relayed -> super.aroundReceive(receive, relayed));
      return;
    }
    if (message instanceof JournalProtocol.WriteMessages write) {
      writing = write.persistentActor();
    } else if (message instanceof JournalProtocol.DeleteMessagesTo delete) {
      writing = delete.persistentActor();
    }
    super.aroundReceive(receive, message);
  }

  private void replay(JournalProtocol.ReplayMessages request, Consumer<Object> pekko) {
    ActorRef actor = request.persistentActor();
    String id = request.persistenceId();
    if (replays.cancel(actor, id)) {
      // Its snapshot store is none of ours, so this incarnation may have events of the old replay.
      String why = id + " restarted during its recovery, and has to recover once more";
      actor.tell(
          new JournalProtocol.ReplayMessagesFailure(new JournalUnavailableException(why)), self());
      return;
    }
    ActorRef relay = context().actorOf(ReplayRelay.props(replays.begin(actor, id)));
    asked = new Asked(request, relay, children());
    pekko.accept(
        new JournalProtocol.ReplayMessages(
            request.fromSequenceNr(), request.toSequenceNr(), request.max(), id, relay));
  }

  private Set<ActorRef> children() {
    return new HashSet<>(CollectionConverters.asJavaCollection(context().children()));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
    JournalProtocol.ReplayMessages request = asked.request();
    List<ActorRef> way = wayOfEvents();
    long known = request.toSequenceNr() <= 0 ? Long.MAX_VALUE : fromSequenceNr;
    return Stages.toScala(
        store
            .highest(request.persistentActor(), persistenceId, known)
            .thenApply(
                highest -> {
                  if (fromSequenceNr > highest) {
                    skipped.add(persistenceId, highest + 1, fromSequenceNr);
                  } else if (fromSequenceNr < Math.min(highest, request.toSequenceNr())) {
                    receivers.put(persistenceId, way);
                  }
                  return highest;
                }));
  }

  /**
   * Pekko's replay filter, which is the one new child if it is switched on, the relay, the actor.
   */
  private List<ActorRef> wayOfEvents() {
    List<ActorRef> way = new ArrayList<>(children());
    way.removeAll(asked.children());
    way.add(asked.relay());
    way.add(asked.request().persistentActor());
    return way;
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId,
      long fromSequenceNr,
      long toSequenceNr,
      long max,
      Consumer<PersistentRepr> callback) {
    // Of two actors that recover one persistence id at the same moment, one may go unpaced.
    List<ActorRef> way = Objects.requireNonNullElse(receivers.remove(persistenceId), List.of());
    Replay replay = new Replay(source, persistenceId, toSequenceNr, way, callback);
    return Stages.toScala(replay.run(fromSequenceNr, max));
  }
}
