package dev.troupe.gfs.s3.multipart;

import dev.troupe.gfs.Requester;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.JoinRules;
import dev.troupe.gfs.objects.ObjectPage;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.operations.Call;
import dev.troupe.gfs.s3.operations.Destination;
import dev.troupe.gfs.s3.operations.Metadata;
import dev.troupe.gfs.s3.operations.Storage;
import dev.troupe.gfs.s3.wire.ByteRange;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Starts and aborts uploads, and stores and lists their parts. */
public final class Uploads {
  private final Call call;
  private final S3Request request;
  private final Storage storage;

  public Uploads(Call call) {
    this.call = call;
    this.request = call.request();
    this.storage = call.storage();
  }

  public CompletionStage<HttpResponse> create() {
    call.name().requireStorable();
    Upload upload = Upload.startedBy(request);
    HttpResponse answer =
        new XmlWriter("InitiateMultipartUploadResult")
            .add("Bucket", call.name().bucket())
            .add("Key", call.name().key())
            .add("UploadId", upload.id())
            .response()
            .addHeaders(Responses.with(upload.checksumHeaders()).getHeaders());
    // The parts lie outside the key's folder, so only the user who begins an upload gets at them.
    Requester by = call.caller().requester();
    Storage own = storage.onBehalfOf(call.caller().login().isEmpty() ? by : by.making(0700));
    return call.bucket()
        .thenCompose(bucket -> storage.gfs().checkWrite(call.name().path()))
        .thenCompose(allowed -> own.objects().createBucket(upload.folder(), upload.stored()))
        .thenCompose(folder -> charge(upload))
        .thenApply(done -> answer);
  }

  /** The parts count towards the quotas of the key, so that none is taken beyond them. */
  private CompletionStage<Done> charge(Upload upload) {
    return storage
        .gfs()
        .makeStagingFolder(upload.folder(), call.name().path())
        .exceptionallyCompose(
            failure ->
                upload.abort(storage).thenCompose(gone -> CompletableFuture.failedStage(failure)));
  }

  public CompletionStage<HttpResponse> putPart() {
    int number =
        request
            .partNumber()
            .orElseThrow(() -> S3Error.INVALID_ARGUMENT.because("partNumber is missing"));
    return Upload.of(call).thenCompose(upload -> putPart(upload, number));
  }

  private CompletionStage<HttpResponse> putPart(Upload upload, int number) {
    Destination part =
        new Destination(
            upload.part(number),
            Condition.NONE,
            Map.of(),
            upload.algorithm(),
            JoinRules::chunkSizeOfPart);
    Optional<ObjectName> source = request.copySource();
    return source.isPresent()
        ? call.source(source.get()).thenCompose(object -> copy(object, part))
        : unlessEnded(part.receive(call)).thenApply(Metadata::receipt);
  }

  private CompletionStage<HttpResponse> copy(StoredObject source, Destination part) {
    long size = source.file().length();
    ByteRange range =
        request
            .header("x-amz-copy-source-range")
            .map(it -> ByteRange.ofCopy(it, size))
            .orElse(new ByteRange(0, size));
    return Responses.patiently(
        unlessEnded(part.copy(storage, source, range))
            .thenApply(copy -> Metadata.describe(new XmlWriter("CopyPartResult"), copy)),
        storage.system());
  }

  /** To GFS, an upload's folder is the bucket of its parts. */
  private static CompletionStage<StoredObject> unlessEnded(CompletionStage<StoredObject> part) {
    return part.exceptionally(Upload.missing().insteadOf(S3Error.NO_SUCH_BUCKET));
  }

  public CompletionStage<HttpResponse> listParts() {
    return Upload.of(call).thenCompose(this::listParts);
  }

  private CompletionStage<HttpResponse> listParts(Upload upload) {
    int after = request.number("part-number-marker", 0, Integer.MAX_VALUE).orElse(0);
    int max = request.pageSize("max-parts");
    XmlWriter xml =
        upload
            .describe(new XmlWriter("ListPartsResult"), request.keyEncoding())
            .add("Bucket", call.name().bucket())
            .add("PartNumberMarker", after)
            .add("MaxParts", max);
    return upload.parts(storage, after, max).thenApply(page -> withParts(xml, page));
  }

  private static HttpResponse withParts(XmlWriter xml, ObjectPage page) {
    int last = 0;
    for (StoredObject part : page.objects()) {
      last = Upload.numberOf(part);
      xml.open("Part").add("PartNumber", last).add("Size", part.file().length());
      Metadata.describe(xml, part).end();
    }
    return xml.add("NextPartNumberMarker", last)
        .add("IsTruncated", page.next().isPresent())
        .response();
  }

  public CompletionStage<HttpResponse> abort() {
    return Upload.of(call)
        .thenCompose(upload -> upload.abort(storage))
        .thenApply(done -> Responses.noContent());
  }

  /** Those of a bucket that was deleted. */
  public CompletionStage<HttpResponse> abortAll() {
    return storage
        .onBehalfOf(Requester.NONE)
        .gfs()
        .deleteForGood(Upload.folderOf(call.name().bucket()), true)
        .exceptionally(S3Failure.recover(Done::done, S3Error.NO_SUCH_KEY))
        .thenApply(done -> Responses.noContent());
  }
}
