package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.store.NeededSnapshots;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StreamStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** The streams of an ActorSystem's data folder. Reads block, on the replay dispatcher. */
public final class FolderStreams implements StreamStore {
  private final EventStore store;
  private final NeededSnapshots snapshots;
  private final Executor reading;

  public FolderStreams(ClassicActorSystemProvider system, Config journal) {
    store = TroupeJournal.get(system).store();
    snapshots = TroupeJournal.get(system).neededSnapshots();
    reading = system.classicSystem().dispatchers().lookup(journal.getString("replay-dispatcher"));
  }

  @Override
  public long largestWrite() {
    return store.largestWrite();
  }

  @Override
  public String largestWriteSetting() {
    return EventStore.LARGEST_WRITE_SETTING;
  }

  @Override
  public long nowMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public CompletionStage<Void> write(ActorRef actor, String writer, List<Operation.Write> writes) {
    return store.write(writes);
  }

  @Override
  public CompletionStage<Void> deleteTo(ActorRef actor, String persistenceId, long to) {
    return snapshots.deleteEvents(persistenceId, to);
  }

  @Override
  public CompletionStage<Long> highest(ActorRef actor, String persistenceId, long known) {
    return store
        .highest(persistenceId)
        .thenApplyAsync(
            highest -> {
              if (known < highest) {
                snapshots.check(persistenceId, known);
              }
              return highest;
            },
            reading);
  }

  @Override
  public CompletionStage<Page> read(byte[] stream, long from, long to, int most) {
    return CompletableFuture.supplyAsync(() -> store.page(stream, from, to, most), reading);
  }

  @Override
  public CompletionStage<Void> indexSlices(SliceIndex.Step step) {
    return store.indexSlices(step).whenCompleteAsync((done, failure) -> {}, reading);
  }
}
