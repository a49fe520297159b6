package dev.troupe.gfs.s3.operations;

import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.auth.Caller;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Payload;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Operation;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.S3Request;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.util.ByteString;

/** An admitted request. */
public record Call(
    Operation operation, S3Request request, HttpEntity body, Caller caller, Storage storage) {

  public ObjectName name() {
    return request.name();
  }

  public ObjectStore objects() {
    return storage.objects();
  }

  /** Fails if the request's bucket is missing. */
  public CompletionStage<StoredObject> bucket() {
    return objects().head(name().withKey("").inGfs());
  }

  Payload payload(Optional<Algorithm> demanded) {
    return new Payload(request, caller.chunks(), demanded);
  }

  /** Works with the whole, verified body. */
  public <T> CompletionStage<T> withBody(Function<ByteString, CompletionStage<T>> work) {
    return storage.documents().read(payload(Optional.empty()), body, work);
  }

  /** The source of a copy, if the request's conditions on it hold. */
  public CompletionStage<StoredObject> source(ObjectName name) {
    Preconditions conditions = Preconditions.ofCopySource(request);
    return storage
        .readable(name)
        .thenApply(
            source -> {
              long modified = source.file().modifiedMillis();
              if (!conditions.isExpected(source.etag(), modified)
                  || !conditions.isModified(source.etag(), modified)) {
                throw Preconditions.failed();
              }
              return source;
            });
  }
}
