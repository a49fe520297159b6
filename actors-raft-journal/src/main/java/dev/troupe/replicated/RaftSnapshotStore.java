package dev.troupe.replicated;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.KeyedSequencer;
import dev.troupe.journal.plugin.Replays;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.Streams;
import dev.troupe.replicated.protocol.GroupMessage.DeleteSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.FindSnapshots;
import dev.troupe.replicated.protocol.GroupMessage.SaveSnapshot;
import dev.troupe.replicated.protocol.GroupMessage.Snapshot;
import dev.troupe.replicated.protocol.GroupMessage.Snapshots;
import dev.troupe.replicated.protocol.Parts;
import dev.troupe.replicated.protocol.SingletonPaths;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.japi.pf.ReceiveBuilder;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.Option;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/** The snapshot store plugin {@code troupe.replicated.snapshot-store}. */
public final class RaftSnapshotStore extends SnapshotStore {
  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.replicated.snapshot-store";

  private static final int DELETED_AT_ONCE = 100;

  private final GroupCalls calls = ReplicatedGroup.get(context().system()).calls;
  private final Incarnations incarnations = ReplicatedGroup.get(context().system()).incarnations;
  private final EventCodec codec = new EventCodec(context().system());
  private final KeyedSequencer inOrder = new KeyedSequencer();
  private final Executor serializing;
  private SnapshotMetadata failedSave;

  /** Started by Pekko, with the plugin's section. */
  public RaftSnapshotStore(Config config) {
    serializing =
        context().system().dispatchers().lookup(config.getString("serialization-dispatcher"));
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    Replays.get(context().system()).cancel(sender(), persistenceId);
    return inOrder(
        persistenceId,
        () -> find(persistenceId, criteria, 1).thenCompose(found -> load(persistenceId, found)));
  }

  private CompletionStage<Optional<SelectedSnapshot>> load(
      String persistenceId, List<Snapshot> found) {
    if (found.isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return calls
        .download(found.get(0).blob())
        .thenApplyAsync(
            parts -> Optional.of(decode(persistenceId, found.get(0), Parts.join(parts))),
            serializing);
  }

  private SelectedSnapshot decode(String persistenceId, Snapshot snapshot, byte[] state) {
    Object about = snapshot.metadata().length == 0 ? null : codec.fromBytes(snapshot.metadata());
    return SelectedSnapshot.create(
        new SnapshotMetadata(
            persistenceId, snapshot.sequence(), snapshot.timestamp(), Option.apply(about)),
        codec.fromBytes(state));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    ActorRef actor = sender();
    byte[] stream = Streams.events(metadata.persistenceId());
    byte[] about =
        metadata.metadata().isDefined() ? codec.object(metadata.metadata().get()) : new byte[0];
    return inOrder(
        metadata.persistenceId(),
        () ->
            CompletableFuture.supplyAsync(() -> codec.object(state), serializing)
                .thenCompose(calls::upload)
                .thenApply(
                    blob -> new Snapshot(metadata.sequenceNr(), metadata.timestamp(), about, blob))
                .thenCompose(
                    saved ->
                        calls.run(
                            SingletonPaths.withToken(
                                actor.path(), new SaveSnapshot(stream, saved)))));
  }

  /** Pekko shows a failed save just before it asks to delete the same metadata. */
  @Override
  public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
    return ReceiveBuilder.create()
        .match(SaveSnapshotFailure.class, failure -> failedSave = failure.metadata())
        .build()
        .onMessage();
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    if (metadata.equals(failedSave)) {
      failedSave = null; // A snapshot of that number is whole, and its events may be deleted.
      return Stages.toScala(CompletableFuture.completedFuture(null));
    }
    long latest = metadata.timestamp() == 0 ? Long.MAX_VALUE : metadata.timestamp();
    return doDeleteAsync(
        metadata.persistenceId(),
        SnapshotSelectionCriteria.create(
            metadata.sequenceNr(), latest, metadata.sequenceNr(), metadata.timestamp()));
  }

  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    ActorRef actor = sender();
    return inOrder(persistenceId, () -> delete(actor, persistenceId, criteria));
  }

  private CompletionStage<Void> delete(
      ActorRef actor, String persistenceId, SnapshotSelectionCriteria criteria) {
    return find(persistenceId, criteria, DELETED_AT_ONCE)
        .thenCompose(
            found -> {
              CompletionStage<Void> deleted =
                  calls.run(
                      incarnations.fence(
                          actor,
                          persistenceId,
                          new DeleteSnapshots(Streams.events(persistenceId), found)));
              return found.size() < DELETED_AT_ONCE
                  ? deleted
                  : deleted.thenCompose(done -> delete(actor, persistenceId, criteria));
            });
  }

  private CompletionStage<List<Snapshot>> find(
      String persistenceId, SnapshotSelectionCriteria by, int max) {
    FindSnapshots find =
        new FindSnapshots(
            Streams.events(persistenceId),
            by.minSequenceNr(),
            by.maxSequenceNr(),
            by.minTimestamp(),
            by.maxTimestamp(),
            max);
    return calls.expect(Snapshots.class, find).thenApply(Snapshots::found);
  }

  private <T> Future<T> inOrder(String persistenceId, Supplier<CompletionStage<T>> work) {
    return Stages.toScala(inOrder.submit(persistenceId, work));
  }
}
