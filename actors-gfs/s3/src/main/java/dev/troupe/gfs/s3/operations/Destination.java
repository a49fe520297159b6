package dev.troupe.gfs.s3.operations;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Payload;
import dev.troupe.gfs.s3.body.Sums;
import dev.troupe.gfs.s3.wire.ByteRange;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * An object or a part that is to be written.
 *
 * @param algorithm of a checksum that it must get
 * @param chunkSize from the length, which is -1 if it is not known
 */
public record Destination(
    ObjectKey key,
    Condition condition,
    Map<String, String> headers,
    Optional<Algorithm> algorithm,
    LongUnaryOperator chunkSize) {

  /** Whether a body is held whole, which takes no more memory than the smallest transfer. */
  static boolean isShort(HttpEntity body) {
    return body.getContentLengthOption().orElse(Long.MAX_VALUE) <= GfsLimits.BLOCK;
  }

  /** Stores a request's body, and publishes it only once it is verified. */
  public CompletionStage<StoredObject> receive(Call call) {
    call.request().requireBody();
    Payload payload = call.payload(algorithm);
    HttpEntity body = call.body();
    if (isShort(body)) {
      return payload
          .allData(body, call.storage().system())
          .thenCompose(
              data -> call.objects().put(key, condition, data, metadata(payload.finish())));
    }
    return write(
        call.storage(), payload.data(body), payload.length(body).orElse(-1L), payload::finish);
  }

  /** Copies through this node, which computes the new ETag and checksum. */
  public CompletionStage<StoredObject> copy(Storage storage, StoredObject source, ByteRange range) {
    Sums sums = new Sums(algorithm);
    return storage
        .transfers()
        .run(
            reading -> {
              Source<ByteString, ?> data = storage.read(source, range, reading).map(sums::add);
              return write(storage, data, range.length(), sums::finish);
            });
  }

  private CompletionStage<StoredObject> write(
      Storage storage, Source<ByteString, ?> data, long length, Supplier<Sums.Result> sums) {
    long chunks = chunkSize.applyAsLong(length);
    var object = storage.objects().put(key, condition, chunks, () -> metadata(sums.get()));
    return storage.transfers().write(data, object);
  }

  private ObjectMetadata metadata(Sums.Result sums) {
    return new ObjectMetadata(sums.md5(), Metadata.ofBytes(sums.checksum()), headers);
  }
}
