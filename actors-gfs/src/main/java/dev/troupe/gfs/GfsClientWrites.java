package dev.troupe.gfs;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** The sinks of {@link Gfs}: each is one {@link WriteSession}, with a window of pieces. */
final class GfsClientWrites {
  private final GfsClientAsks client;
  private final AtomicLong sessions = new AtomicLong();

  GfsClientWrites(GfsClientAsks client) {
    this.client = client;
  }

  Sink<ByteString, CompletionStage<FileStatus>> sink(LongFunction<GfsClient.Command> begin) {
    return Sink.fromMaterializer(
            (materializer, attributes) -> {
              long session = sessions.incrementAndGet();
              client.tell(begin.apply(session));
              return WritePieces.flow(attributes.getAttribute(PieceSize.class, PieceSize.FULL))
                  .mapAsync(
                      client.settings.writeWindow(),
                      piece ->
                          client.<Done>ask(
                              replyTo -> new GfsClient.WritePiece(session, piece, replyTo)))
                  .toMat(Sink.ignore(), Keep.right())
                  .mapMaterializedValue(written -> publish(session, client.plain(written)));
            })
        .mapMaterializedValue(status -> client.plain(status).thenCompose(file -> file));
  }

  private CompletionStage<FileStatus> publish(long session, CompletionStage<Done> written) {
    return written
        .thenCompose(
            done -> client.<FileStatus>ask(replyTo -> new GfsClient.EndWrite(session, replyTo)))
        .whenComplete((file, failure) -> client.tell(new GfsClient.ForgetWrite(session)));
  }
}
