package dev.troupe.app.gfs;

import dev.troupe.app.calls.GatewayClient;
import dev.troupe.app.calls.GatewayClient.Reply;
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
    GatewayClient client,
    String path,
    Supplier<CompletionStage<Reply>> begin,
    Optional<Function<ByteString, CompletionStage<FileStatus>>> whole) {

  private record State(ByteString unsent, Optional<Reply> session) {}

  Sink<ByteString, CompletionStage<FileStatus>> sink() {
    return Sink.fromMaterializer((materializer, attributes) -> abortedUnlessEnded())
        .mapMaterializedValue(started -> started.thenCompose(file -> file));
  }

  private Sink<ByteString, CompletionStage<FileStatus>> abortedUnlessEnded() {
    UploadAbort abort = new UploadAbort(client);
    return new RemoteUpload(client, path, () -> begin.get().thenApply(abort::arm), whole)
        .pieces()
        .mapMaterializedValue(abort::ifFailed);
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
        .<CompletionStage<Reply>>map(CompletableFuture::completedFuture)
        .orElseGet(begin)
        .thenCompose(
            session ->
                inSession(
                        session,
                        "piece",
                        state.unsent().take(GfsLimits.PIECE),
                        Refusal.STALE,
                        "nothing was written")
                    .thenApply(taken -> new State(rest, Optional.of(session))));
  }

  private CompletionStage<FileStatus> end(State state) {
    if (state.session().isEmpty() && whole.isPresent()) {
      return whole.get().apply(state.unsent());
    }
    return sendPiece(state)
        .thenCompose(
            sent ->
                inSession(
                    sent.session().orElseThrow(),
                    "end",
                    ByteString.emptyByteString(),
                    Refusal.FAILED,
                    "the bytes may have been written"))
        .thenApply(reply -> reply.as(FileStatus.class));
  }

  private CompletionStage<Reply> inSession(
      Reply session, String call, ByteString bytes, Refusal ifBroken, String effect) {
    return client
        .sendOnce(Optional.of(session.node()), call, bytes, session.as(Long.class))
        .exceptionallyCompose(failure -> RemoteGfs.explained(failure, ifBroken, path, effect));
  }

  /** Whether the write has failed with its node, and has had no effect. */
  static boolean isLost(Throwable failure) {
    return failure instanceof GfsException refused
        ? refused.why() == Refusal.STALE
        : failure != null && isLost(failure.getCause());
  }
}
