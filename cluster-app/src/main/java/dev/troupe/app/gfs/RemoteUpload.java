package dev.troupe.app.gfs;

import dev.troupe.app.calls.GatewayClient;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/**
 * Sends a file to one node's {@link UploadSessions}. If that node fails, the file does not appear,
 * and the stream fails with {@link Refusal#STALE}.
 *
 * @param begin opens the session, once the file is longer than a piece
 * @param whole writes a shorter file in one call; empty if there is no such call
 */
record RemoteUpload(
    UploadCalls node,
    String path,
    Supplier<CompletionStage<Long>> begin,
    Optional<Function<ByteString, CompletionStage<FileStatus>>> whole) {

  private record State(ByteString unsent, Optional<Long> session) {}

  static Sink<ByteString, CompletionStage<FileStatus>> sink(
      GatewayClient client,
      String path,
      Function<UploadCalls, CompletionStage<Long>> begin,
      Optional<Function<ByteString, CompletionStage<FileStatus>>> whole) {
    return Sink.fromMaterializer(
            (materializer, attributes) -> {
              UploadCalls node = client.session(UploadCalls.class);
              UploadAbort abort = new UploadAbort(node);
              return new RemoteUpload(
                      node, path, () -> begin.apply(node).thenApply(abort::arm), whole)
                  .pieces()
                  .mapMaterializedValue(abort::ifFailed);
            })
        .mapMaterializedValue(started -> started.thenCompose(file -> file));
  }

  private Sink<ByteString, CompletionStage<FileStatus>> pieces() {
    return Flow.of(ByteString.class)
        .filter(ByteString::nonEmpty)
        .keepAlive(UploadSessions.IDLE.dividedBy(4), ByteString::emptyByteString)
        .foldAsync(new State(ByteString.emptyByteString(), Optional.empty()), this::add)
        .mapAsync(1, this::end)
        .toMat(Sink.head(), Keep.right());
  }

  private CompletionStage<State> add(State state, ByteString bytes) {
    State more = new State(state.unsent().concat(bytes), state.session());
    return bytes.isEmpty() && state.session().isPresent() ? sendPiece(more) : sendFullPieces(more);
  }

  private CompletionStage<State> sendFullPieces(State state) {
    return state.unsent().size() <= GfsLimits.PIECE
        ? CompletableFuture.completedFuture(state)
        : sendPiece(state).thenCompose(this::sendFullPieces);
  }

  private CompletionStage<State> sendPiece(State state) {
    ByteString rest = state.unsent().drop(GfsLimits.PIECE);
    return state
        .session()
        .<CompletionStage<Long>>map(CompletableFuture::completedFuture)
        .orElseGet(begin)
        .thenCompose(
            session ->
                node.piece(session, state.unsent().take(GfsLimits.PIECE))
                    .exceptionallyCompose(
                        failure ->
                            RemoteGfs.explained(
                                failure, Refusal.STALE, path, "nothing was written"))
                    .thenApply(taken -> new State(rest, Optional.of(session))));
  }

  private CompletionStage<FileStatus> end(State state) {
    if (state.session().isEmpty() && whole.isPresent()) {
      return whole.get().apply(state.unsent());
    }
    return sendPiece(state)
        .thenCompose(
            sent ->
                node.end(sent.session().orElseThrow())
                    .exceptionallyCompose(
                        failure ->
                            RemoteGfs.explained(
                                failure, Refusal.FAILED, path, "the bytes may have been written")));
  }

  /** Whether the write has failed with its node, and has had no effect. */
  static boolean isLost(Throwable failure) {
    return failure instanceof GfsException refused
        ? refused.why() == Refusal.STALE
        : failure != null && isLost(failure.getCause());
  }
}
