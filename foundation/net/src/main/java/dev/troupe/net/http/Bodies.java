package dev.troupe.net.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.EOFException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Streams the bodies of requests and answers. */
public final class Bodies {
  /** As much as Pekko writes to a socket at once. */
  private static final int SLICE = 128 << 10;

  /**
   * Slices so near the end are half as long, since a stalled client holds them after the release.
   */
  private static final int TAIL = 4 * SLICE;

  private Bodies() {}

  /**
   * Fails unless the body ends as its framing says. Pekko may end it without an error when the
   * connection closes, and a part must not be published as the file.
   */
  public static Source<ByteString, ?> whole(
      HttpEntity body, Function<String, RuntimeException> error) {
    AtomicLong lacking = new AtomicLong(body.getContentLengthOption().orElse(1));
    Source<ByteString, ?> bytes =
        body instanceof HttpEntity.Chunked chunked
            ? chunked
                .getChunks()
                .map(
                    chunk -> {
                      lacking.set(chunk.isLastChunk() ? 0 : 1);
                      return chunk.data();
                    })
            : body.getDataBytes()
                .map(
                    part -> {
                      lacking.addAndGet(-part.size());
                      return part;
                    });
    return bytes
        .concatLazy(
            Source.<ByteString, NotUsed>lazySource(
                () ->
                    lacking.get() == 0
                        ? Source.empty()
                        : Source.failed(new EOFException("it ends early"))))
        .mapError(
            Exception.class, broken -> error.apply("the body is broken: " + broken.getMessage()));
  }

  /**
   * At least one byte. It waits for the first, so that a lost chunk gives the protocol's error.
   *
   * @param released runs once, when the answer holds no piece any more, but a few slices at most
   */
  public static CompletionStage<HttpResponse> streamed(
      ContentType type,
      long length,
      Source<ByteString, ?> bytes,
      Runnable released,
      ActorSystem<?> system) {
    AtomicLong left = new AtomicLong(length);
    Source<ByteString, ?> sliced =
        bytes
            .mapConcat(
                piece -> slices(piece, left.addAndGet(-piece.size()) < TAIL ? SLICE / 2 : SLICE))
            .<ByteString>map(ByteString::compact)
            .watchTermination(
                (none, end) ->
                    end.whenCompleteAsync((done, failure) -> released.run(), Runnable::run));
    return first(1, sliced, system)
        .thenApply(split -> Source.from(split.first()).concat(split.second()))
        .thenApply(all -> HttpEntities.create(type, length, all))
        .thenApply(entity -> HttpResponse.create().withEntity(entity));
  }

  /** Each stage on the way to the socket holds an element. Until compacted, it keeps its piece. */
  private static List<ByteString> slices(ByteString piece, int size) {
    return IntStream.iterate(0, at -> at < piece.size(), at -> at + size)
        .mapToObj(at -> piece.slice(at, at + size))
        .toList();
  }

  /** Pekko cancels the rest after some seconds, if the client has left and nobody reads it. */
  public static <T> CompletionStage<Pair<List<T>, Source<T, NotUsed>>> first(
      int count, Source<T, ?> all, ActorSystem<?> system) {
    return plain(all.prefixAndTail(count).runWith(Sink.head(), system), system);
  }

  /** Pekko's own stages start a thread for each further step, on two processors or fewer. */
  private static <T> CompletionStage<T> plain(CompletionStage<T> stage, ActorSystem<?> system) {
    return completedFuture(stage).thenComposeAsync(same -> same, system.executionContext());
  }
}
