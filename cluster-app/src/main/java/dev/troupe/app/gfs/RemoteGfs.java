package dev.troupe.app.gfs;

import dev.troupe.app.calls.GatewayClient;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** GFS for a command that has only a login. All bytes pass through the nodes' gateways. */
final class RemoteGfs extends CalledGfs {

  private static final int READ_AHEAD = 4;

  private final GatewayClient client;
  private final RecordBatches records;

  RemoteGfs(GatewayClient client) {
    super(client.proxy(GfsCalls.class));
    this.client = client;
    this.records = new RecordBatches(client.unrepeated(UploadCalls.class));
  }

  Home home() {
    return GfsConnection.await(client.proxy(UploadCalls.class).home());
  }

  /** Fails with a {@link GfsException} if the user lacks the right. */
  void requireWritable(String path) {
    GfsConnection.await(client.proxy(UploadCalls.class).mayWrite(path));
  }

  /** Says what the failure of a node has done to a file. */
  static <T> CompletionStage<T> explained(
      Throwable failure, Refusal why, String path, String effect) {
    return CompletableFuture.failedStage(
        failure.getCause() instanceof GatewayClient.BrokenOff broken
            ? new GfsException(why, path, broken.getMessage() + "; " + effect)
            : failure);
  }

  /** It asks for one piece at least, so that the node refuses what is no plain file. */
  @Override
  public Source<ByteString, NotUsed> read(FileStatus file, long offset, long length) {
    long end = offset + Math.max(0, Math.min(length, file.length() - offset));
    return Source.fromIterator(
            () ->
                LongStream.iterate(
                        offset, at -> at == offset || at < end, at -> at + GfsLimits.PIECE)
                    .iterator())
        .mapAsync(READ_AHEAD, at -> readAt(file, at, (int) Math.min(GfsLimits.PIECE, end - at)))
        .filter(ByteString::nonEmpty);
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options) {
    return RemoteUpload.sink(
        client,
        path,
        node -> node.beginWrite(path, options),
        Optional.of(bytes -> put(path, bytes, options)));
  }

  @Override
  public Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path) {
    return RemoteUpload.sink(client, path, node -> node.beginAppend(path), Optional.empty());
  }

  @Override
  public CompletionStage<Done> append(String path, ByteString record) {
    return records.append(path, record);
  }

  /** Its threads end with the command. */
  @Override
  public void close() {}
}
