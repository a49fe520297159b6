package dev.troupe.gfs.s3.operations;

import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.wire.ByteRange;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** PutObject and CopyObject. */
public final class Writes {

  /** A copy begins again if its source changes between the look at it and the master's decision. */
  private static final int COPY_ATTEMPTS = 5;

  /** The MD5 of no bytes. */
  private static final String EMPTY_ETAG = "\"d41d8cd98f00b204e9800998ecf8427e\"";

  private final Call call;
  private final S3Request request;
  private final Condition condition;
  private final Optional<Algorithm> algorithm;

  public Writes(Call call) {
    this.call = call;
    this.request = call.request();
    this.condition = Preconditions.of(request).ofChange();
    this.algorithm = request.header(Checksum.ALGORITHM).map(Algorithm::named);
  }

  public CompletionStage<HttpResponse> putOrCopy() {
    call.name().requireStorable();
    if (call.caller().marksFolderAbove(request)) {
      return makeFolderAbove();
    }
    return request.copySource().map(this::copy).orElseGet(this::put);
  }

  /** Keeps no marker and no metadata, as the folder is not the user's. */
  private CompletionStage<HttpResponse> makeFolderAbove() {
    return call.withBody(
            body -> {
              if (body.nonEmpty()) {
                throw call.caller().denied();
              }
              return call.bucket();
            })
        .thenCompose(bucket -> call.storage().gfs().mkdirs(call.name().path()))
        .thenApply(made -> Responses.with(Map.of("ETag", EMPTY_ETAG)));
  }

  /** The client hears of a missing bucket before it sends a long body. */
  private CompletionStage<HttpResponse> put() {
    Destination object = destination(Metadata.headersOf(request));
    CompletionStage<StoredObject> stored =
        Destination.isShort(call.body())
            ? object.receive(call)
            : call.bucket().thenCompose(bucket -> object.receive(call));
    return stored.thenApply(Metadata::receipt);
  }

  private Destination destination(Map<String, String> headers) {
    return new Destination(call.name().inGfs(), condition, headers, algorithm, length -> 0);
  }

  private CompletionStage<HttpResponse> copy(ObjectName source) {
    if (request.header("x-amz-copy-source-range").isPresent()) {
      throw S3Error.INVALID_ARGUMENT.because("only a part can be the copy of a range");
    } else if (source.equals(call.name()) && !replacesMetadata() && algorithm.isEmpty()) {
      throw S3Error.INVALID_REQUEST.because("a copy onto itself must replace the metadata");
    }
    CompletionStage<XmlWriter> result =
        attemptCopy(source, COPY_ATTEMPTS)
            .thenApply(copy -> Metadata.describe(new XmlWriter("CopyObjectResult"), copy));
    // MinIO's clients overlook an error behind status 200, and mc mv then deletes the source. So
    // only a copy that may have to read the bytes sends its status early.
    return algorithm.isEmpty()
        ? result.thenApply(XmlWriter::response)
        : Responses.patiently(result, call.storage().system());
  }

  private boolean replacesMetadata() {
    return switch (request.header("x-amz-metadata-directive").orElse("COPY")) {
      case "COPY" -> false;
      case "REPLACE" -> true;
      default -> throw S3Error.INVALID_ARGUMENT.because("a metadata directive is COPY or REPLACE");
    };
  }

  private CompletionStage<StoredObject> attemptCopy(ObjectName source, int attempts) {
    if (attempts == 0) {
      throw S3Error.SLOW_DOWN.because("the source keeps changing; try again");
    }
    return call.source(source)
        .thenCompose(this::copyOf)
        .exceptionallyCompose(
            S3Failure.recover(() -> attemptCopy(source, attempts - 1), S3Error.CONFLICT));
  }

  /** Shares the source's chunks, unless the copy needs a checksum that the source lacks. */
  private CompletionStage<StoredObject> copyOf(StoredObject source) {
    ObjectMetadata old = source.metadata();
    Map<String, String> headers = replacesMetadata() ? Metadata.headersOf(request) : old.headers();
    if (algorithm.isPresent()
        && !algorithm.equals(Metadata.checksum(source).map(Checksum::algorithm))) {
      return destination(headers)
          .copy(call.storage(), source, new ByteRange(0, source.file().length()));
    }
    Map<String, String> ofBytes = new TreeMap<>(old.ofBytes());
    ofBytes.remove(Metadata.UPLOAD);
    return call.objects()
        .copy(
            source,
            call.name().inGfs(),
            condition,
            new ObjectMetadata(old.etag(), ofBytes, headers));
  }
}
