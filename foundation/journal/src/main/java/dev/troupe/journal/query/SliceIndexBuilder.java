package dev.troupe.journal.query;

import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.stream.SliceIndex;
import dev.troupe.journal.stream.StreamReader;
import dev.troupe.journal.stream.Streams;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Takes the steps that build a type's {@link SliceIndex}. The queries of a node share one build.
 * Several nodes may build at once, and a build that has failed goes on with the next query.
 */
final class SliceIndexBuilder {
  /** Small, since other writes wait behind a step. */
  private static final long STEP_BYTES = 32 << 10;

  private static final long IDS_PER_LOG_LINE = 100_000;

  private final ActorSystem system;
  private final StreamReader reader;
  private final Source<String, NotUsed> currentIds;
  private final Map<String, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();

  SliceIndexBuilder(ActorSystem system, StreamReader reader, Source<String, NotUsed> currentIds) {
    this.system = system;
    this.reader = reader;
    this.currentIds = currentIds;
  }

  /** Ends when the index has all events of the type. */
  CompletionStage<Void> complete(String entityType) {
    return reader
        .read(Streams.slicePhase(entityType), 1, 0, 1)
        .thenCompose(
            phase ->
                phase.highest() == SliceIndex.COMPLETE
                    ? CompletableFuture.completedFuture(null)
                    : shared(entityType));
  }

  private CompletionStage<Void> shared(String entityType) {
    CompletableFuture<Void> built = new CompletableFuture<>();
    CompletableFuture<Void> earlier = underWay.putIfAbsent(entityType, built);
    if (earlier != null) {
      return earlier;
    }
    step(entityType, List.of(), false)
        .thenCompose(begun -> addAllIds(entityType))
        .thenCompose(
            count ->
                step(entityType, List.of(), true)
                    .thenRun(() -> JournalLog.slicesIndexed(entityType, count, true)))
        .whenComplete(
            (done, failure) -> {
              underWay.remove(entityType);
              if (failure == null) {
                built.complete(null);
              } else {
                built.completeExceptionally(failure);
              }
            });
    return built;
  }

  private CompletionStage<Long> addAllIds(String entityType) {
    return currentIds
        .filter(id -> SliceIndex.entityTypeOf(id).equals(entityType))
        .groupedWeighted(STEP_BYTES, id -> SliceIndex.maxBytesFor(Streams.events(id)))
        .mapAsync(1, ids -> step(entityType, ids, false).thenApply(done -> ids.size()))
        .runFold(
            0L,
            (before, more) -> {
              if ((before + more) / IDS_PER_LOG_LINE > before / IDS_PER_LOG_LINE) {
                JournalLog.slicesIndexed(entityType, before + more, false);
              }
              return before + more;
            },
            system);
  }

  private CompletionStage<Void> step(String entityType, List<String> ids, boolean last) {
    return reader.indexSlices(new SliceIndex.Step(entityType, List.copyOf(ids), last));
  }
}
