package dev.troupe.journal.plugin;

import com.typesafe.config.Config;
import dev.troupe.journal.EventTooLargeException;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.SequenceConflictException;
import dev.troupe.journal.SequenceGapException;
import dev.troupe.journal.TroupeJournal;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.StateStore;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorSystem;

/** The durable states of an ActorSystem's data folder. Reads block, on the plugin's dispatcher. */
public final class FolderStates implements StateStore {
  private final EventStore store;
  private final Executor reading;
  private final Duration callTimeout;

  public FolderStates(ActorSystem system, Config config) {
    store = TroupeJournal.get(system).store();
    reading = system.dispatchers().lookup(config.getString("dispatcher"));
    callTimeout = config.getDuration("call-timeout");
  }

  @Override
  public long largestWrite() {
    return store.largestWrite();
  }

  @Override
  public String largestWriteSetting() {
    return EventStore.LARGEST_WRITE_SETTING;
  }

  /** Waits for all writes that were asked for before, so that one of unknown outcome is decided. */
  @Override
  public CompletionStage<StoredEvent> latest(byte[] stream) {
    return inTime(store.submit(List.of()).thenApplyAsync(done -> read(stream), reading));
  }

  private StoredEvent read(byte[] stream) {
    StreamReader.Page page = store.page(stream, 1, Long.MAX_VALUE, 1);
    if (!page.entries().isEmpty()) {
      return page.entries().get(0);
    }
    if (page.deleted() < page.highest()) {
      String id = new String(stream, 1, stream.length - 1, StandardCharsets.UTF_8);
      throw new SequenceGapException(
          id, page.highest(), page.highest(), "restore the journal from a copy");
    }
    // The entry is also gone if a write of unknown outcome has replaced it just now.
    return store.page(stream, 1, 0, 1).highest() == page.highest()
        ? new StoredEvent(page.highest(), new byte[0])
        : read(stream);
  }

  @Override
  public Writer writer() {
    return this::replace;
  }

  /** One frame has both halves. A delete only takes its number, and so passes on a full disk. */
  private CompletionStage<Boolean> replace(byte[] stream, long revision, byte[] state) {
    List<Operation> both =
        state.length == 0
            ? List.of(
                new Operation.Write(stream, revision + 1, List.of(), 1),
                new Operation.Delete(stream, revision))
            : List.of(
                new Operation.Write(stream, revision, List.of(EventBytes.of(state))),
                new Operation.Delete(stream, revision - 1));
    long bytes = Operation.encodedBytes(both);
    if (bytes > largestWrite()) {
      return CompletableFuture.failedFuture(
          new EventTooLargeException(bytes, largestWrite(), largestWriteSetting()));
    }
    return inTime(store.submit(both).thenApply(done -> true))
        .exceptionallyCompose(
            failure ->
                Stages.cause(failure) instanceof SequenceConflictException
                        || Stages.cause(failure) instanceof SequenceGapException
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  /** Pekko has no circuit breaker for durable states. */
  private <T> CompletionStage<T> inTime(CompletableFuture<T> call) {
    return call.orTimeout(callTimeout.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            failure ->
                CompletableFuture.failedFuture(
                    failure instanceof TimeoutException
                        ? new JournalUnavailableException(
                            "the disk has not answered within troupe.state-store.call-timeout = "
                                + callTimeout.toMillis()
                                + " ms")
                        : failure));
  }
}
