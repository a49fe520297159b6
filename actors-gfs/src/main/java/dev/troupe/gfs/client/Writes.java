package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.PieceSize;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.objects.ObjectClient;
import dev.troupe.net.Address;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** The sinks of {@link Gfs}: each is one {@link WriteSession}, with a window of pieces. */
public final class Writes implements ObjectClient.Calls {
  private final Asks client;

  public Writes(Asks client) {
    this.client = client;
  }

  public Sink<ByteString, CompletionStage<FileStatus>> sink(LongFunction<GfsClient.Command> begin) {
    return Sink.fromMaterializer(
            (materializer, attributes) -> {
              long session = client.nextSession();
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

  @Override
  public CompletionStage<GfsMessage.Answer> ask(
      String path, BiFunction<Address, Long, GfsMessage.MasterRequest> request) {
    return client.askMaster(path, request);
  }

  /** Only the part of an upload names a chunk size, and a join needs its chunk. */
  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> draft(String path, long chunkSize) {
    return sink(
        session ->
            new GfsClient.BeginDraft(
                session, path, WriteOptions.replace().withChunkSize(chunkSize), chunkSize == 0));
  }

  @Override
  public CompletionStage<FileStatus> draft(String path, byte[] piece) {
    return draft(path, piece, WriteOptions.replace());
  }

  public CompletionStage<FileStatus> draft(String path, byte[] piece, WriteOptions options) {
    long session = client.nextSession();
    client.tell(new GfsClient.BeginDraft(session, path, options, true));
    // The end waits for the piece, and fails with it.
    client.tell(new GfsClient.WritePiece(session, piece, client.system.ignoreRef()));
    return publish(session, CompletableFuture.completedFuture(Done.getInstance()));
  }

  private CompletionStage<FileStatus> publish(long session, CompletionStage<Done> written) {
    return written
        .thenCompose(
            done -> client.<FileStatus>ask(replyTo -> new GfsClient.EndWrite(session, replyTo)))
        .whenComplete((file, failure) -> client.tell(new GfsClient.ForgetWrite(session)));
  }
}
