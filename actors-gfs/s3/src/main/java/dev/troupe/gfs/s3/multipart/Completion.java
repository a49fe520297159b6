package dev.troupe.gfs.s3.multipart;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.JoinRules;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.multipart.CompletionRules.Listed;
import dev.troupe.gfs.s3.operations.Call;
import dev.troupe.gfs.s3.operations.Metadata;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.UriText;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Completes an upload. The master publishes the object and deletes the upload in one step. */
public final class Completion {
  private static final String SIZE = "x-amz-mp-object-size";

  /** A part may be sent again, or the upload end, between the listing and the master's decision. */
  private static final int ATTEMPTS = 5;

  private final Call call;
  private final S3Request request;
  private final Storage storage;
  private final Condition condition;

  public Completion(Call call) {
    this.call = call;
    this.request = call.request();
    this.storage = call.storage();
    this.condition = Preconditions.of(request).ofChange();
  }

  public CompletionStage<HttpResponse> answer() {
    return call.withBody(
        body -> Responses.patiently(complete(CompletionRules.parse(body)), storage.system()));
  }

  private CompletionStage<XmlWriter> complete(List<Listed> listed) {
    return attempt(listed, ATTEMPTS)
        .exceptionallyCompose(failure -> completedBefore(listed, S3Failure.of(failure)))
        .thenApply(this::result);
  }

  private CompletionStage<StoredObject> attempt(List<Listed> listed, int attempts) {
    if (attempts == 0) {
      throw S3Error.SLOW_DOWN.because("the parts keep changing; try again");
    }
    return Upload.of(call)
        .thenCompose(
            upload -> upload.allParts(storage).thenCompose(all -> join(upload, listed, all)))
        .exceptionallyCompose(
            S3Failure.recover(() -> attempt(listed, attempts - 1), S3Error.CONFLICT));
  }

  private CompletionStage<StoredObject> join(
      Upload upload, List<Listed> listed, List<StoredObject> stored) {
    List<StoredObject> parts = CompletionRules.choose(listed, stored);
    List<FileStatus> files = parts.stream().map(StoredObject::file).toList();
    String size = Long.toString(files.stream().mapToLong(FileStatus::length).sum());
    if (!request.header(SIZE).orElse(size).equals(size)) {
      throw S3Error.INVALID_REQUEST.because(SIZE + " differs from the parts' " + size + " bytes");
    }
    Map<String, String> ofBytes = Metadata.ofBytes(verifiedChecksum(upload, parts));
    ofBytes.put(Metadata.UPLOAD, upload.id());
    CompletionRules.partSize(parts).ifPresent(it -> ofBytes.put(Metadata.PART_SIZE, it.toString()));
    var metadata = new ObjectMetadata(CompletionRules.etag(listed), ofBytes, upload.headers());
    Supplier<CompletionStage<StoredObject>> joining =
        () -> call.objects().join(parts, upload.folder(), call.name().inGfs(), condition, metadata);
    return JoinRules.chunkSize(files).isPresent()
        ? joining.get()
        : storage.transfers().copy(joining);
  }

  private Optional<Checksum> verifiedChecksum(Upload upload, List<StoredObject> parts) {
    Optional<Checksum> declared = Checksum.in(request.headers());
    Optional<Checksum> computed =
        upload.algorithm().isPresent()
            ? upload
                .algorithm()
                .map(it -> CompletionRules.checksum(it, upload.checksumType(), parts))
            : declared.map(it -> CompletionRules.checksum(it.algorithm(), it.type(), parts));
    declared.ifPresent(it -> computed.orElseThrow().verify(it));
    return computed;
  }

  /** A client that has lost the answer asks again, perhaps while its first request still runs. */
  private CompletionStage<StoredObject> completedBefore(List<Listed> listed, S3Failure failure) {
    if (failure.error() == S3Error.UNAVAILABLE) {
      throw failure;
    }
    return call.objects()
        .head(call.name().inGfs())
        .exceptionally(failure.insteadOf(S3Error.NO_SUCH_KEY))
        .thenApply(
            object -> {
              if (!request.text("uploadId").equals(object.metadata().ofBytes().get(Metadata.UPLOAD))
                  || !object.etag().equals(CompletionRules.etag(listed))) {
                throw failure;
              }
              return object;
            });
  }

  private XmlWriter result(StoredObject object) {
    XmlWriter xml =
        new XmlWriter("CompleteMultipartUploadResult")
            .add("Location", UriText.encodePath(call.name().path()))
            .add("Bucket", call.name().bucket())
            .add("Key", call.name().key())
            .add("ETag", Metadata.quotedEtag(object));
    Metadata.checksum(object).ifPresent(sum -> sum.addTo(xml.add("ChecksumType", sum.type())));
    return xml;
  }
}
