package dev.troupe.journal.plugin;

import dev.troupe.journal.EventTooLargeException;
import dev.troupe.journal.SequenceConflictException;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.query.Stages;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.StateStore;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.Streams;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.state.exception.DeleteRevisionException;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/**
 * Pekko's durable state store over a {@link StateStore}. Each write, a delete too, must have the
 * revision after the stored one.
 *
 * <p>DurableStateBehavior of Pekko 1.7 does not wait for a delete, and ignores its failure. So the
 * calls for one id keep their order, and a write that counts on a failed delete fails: else it
 * would replace the state of the other writer that has taken the delete's revision.
 */
final class DurableStates implements DurableStateUpdateStore<Object> {
  private static final byte[] NO_STATE = {};
  private static final int MAX_FAILED_DELETES = 16_384;

  private final StateStore store;
  private final EventCodec codec;
  private final Executor executor;
  private final KeyedSequencer inOrder = new KeyedSequencer();

  /** By id, the revision of a delete that has failed since the state was read. */
  private final Map<String, Long> failedDeletes =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
              return super.size() > MAX_FAILED_DELETES;
            }
          });

  DurableStates(StateStore store, EventCodec codec, Executor executor) {
    this.store = store;
    this.codec = codec;
    this.executor = executor;
  }

  @Override
  public CompletionStage<GetObjectResult<Object>> getObject(String id) {
    return inTurn(
        id,
        () ->
            store
                .latest(Streams.state(id))
                .thenApplyAsync(latest -> recovered(id, latest), executor));
  }

  private GetObjectResult<Object> recovered(String id, StoredEvent latest) {
    Optional<Object> state =
        Optional.of(latest.bytes()).filter(bytes -> bytes.length > 0).map(codec::fromBytes);
    failedDeletes.remove(id);
    return new GetObjectResult<>(state, latest.sequence());
  }

  /** Serializes at once: the caller may change a mutable state afterwards. No query needs a tag. */
  @Override
  public CompletionStage<Done> upsertObject(String id, long revision, Object value, String tag) {
    byte[] state;
    try {
      state = codec.object(value);
    } catch (Exception e) { // Scala's serializers throw checked ones, too
      return CompletableFuture.failedFuture(e);
    }
    if (state.length > store.largestWrite()) {
      return CompletableFuture.failedFuture(
          new EventTooLargeException(
              state.length, store.largestWrite(), store.largestWriteSetting()));
    }
    StateStore.Writer writer = store.writer();
    return inTurn(id, () -> replace(writer, id, revision, state, SequenceConflictException::new));
  }

  @Override
  public CompletionStage<Done> deleteObject(String id, long revision) {
    StateStore.Writer writer = store.writer();
    return inTurn(
        id,
        () ->
            replace(writer, id, revision, NO_STATE, DeleteRevisionException::new)
                .whenComplete(
                    (done, failure) -> {
                      if (failure != null) {
                        failedDeletes.put(id, revision);
                        JournalLog.stateNotDeleted(id, Stages.cause(failure));
                      }
                    }));
  }

  /** Takes the next revision, so that a writer which knows the deleted state is refused. */
  @Override
  @Deprecated
  public CompletionStage<Done> deleteObject(String id) {
    StateStore.Writer writer = store.writer();
    return inTurn(
        id, () -> store.latest(Streams.state(id)).thenCompose(now -> delete(writer, id, now)));
  }

  private CompletionStage<Done> delete(StateStore.Writer writer, String id, StoredEvent latest) {
    failedDeletes.remove(id);
    return latest.bytes().length == 0
        ? CompletableFuture.completedFuture(Done.done())
        : replace(writer, id, latest.sequence() + 1, NO_STATE, DeleteRevisionException::new);
  }

  private CompletionStage<Done> replace(
      StateStore.Writer writer,
      String id,
      long revision,
      byte[] state,
      Function<String, RuntimeException> refusal) {
    if (Long.valueOf(revision - 1).equals(failedDeletes.get(id))) {
      return CompletableFuture.failedFuture(
          refusal.apply(
              "the delete of %s with revision %s has failed; read the state again before you write"
                  .formatted(id, revision - 1)));
    }
    return writer
        .replace(Streams.state(id), revision, state)
        .thenApply(
            replaced -> {
              if (!replaced) {
                throw refusal.apply(
                    "revision %s does not follow the stored one of %s: it may have another writer"
                        .formatted(revision, id));
              }
              return Done.done();
            });
  }

  /** Ends on the executor, so that callers' code does not run on the store's own threads. */
  private <T> CompletionStage<T> inTurn(String id, Supplier<CompletionStage<T>> call) {
    return Stages.unwrapped(
        inOrder.submit(id, () -> call.get().whenCompleteAsync((value, failure) -> {}, executor)));
  }
}
