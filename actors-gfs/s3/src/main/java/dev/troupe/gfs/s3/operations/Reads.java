package dev.troupe.gfs.s3.operations;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.wire.ByteRange;
import dev.troupe.gfs.s3.wire.Operation;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.XmlWriter;
import dev.troupe.gfs.transfer.Transfers.Transfer;
import dev.troupe.net.http.Bodies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** GetObject and HeadObject. */
public final class Reads {
  private final Call call;
  private final S3Request request;
  private final Storage storage;
  private final Map<String, String> headers = new TreeMap<>();

  public Reads(Call call) {
    this.call = call;
    this.request = call.request();
    this.storage = call.storage();
  }

  /** No object has tags. The AWS command line asks for them before it copies a large one. */
  public CompletionStage<HttpResponse> tags() {
    return call.objects()
        .head(call.name().inGfs())
        .thenApply(object -> new XmlWriter("Tagging").open("TagSet").response());
  }

  public CompletionStage<HttpResponse> get() {
    return storage.readable(call.name()).thenCompose(this::ifWanted);
  }

  private CompletionStage<HttpResponse> ifWanted(StoredObject object) {
    long modified = object.file().modifiedMillis();
    headers.put("ETag", Metadata.quotedEtag(object));
    headers.put("Last-Modified", Times.inHeader(modified));
    Preconditions conditions = Preconditions.of(request);
    if (!conditions.isExpected(object.etag(), modified)) {
      throw Preconditions.failed();
    }
    return conditions.isModified(object.etag(), modified)
        ? send(object)
        : completedFuture(Responses.with(headers).withStatus(304));
  }

  private CompletionStage<HttpResponse> send(StoredObject object) {
    long size = object.file().length();
    Optional<ByteRange> range = range(object);
    if (range.isPresent()) {
      headers.put("Content-Range", range.get().contentRange(size));
    } else if (request.header(Checksum.MODE).filter("ENABLED"::equalsIgnoreCase).isPresent()) {
      Metadata.checksum(object).ifPresent(sum -> headers.putAll(sum.headers()));
    }
    headers.put("Accept-Ranges", "bytes");
    headers.put(Metadata.CONTENT_TYPE, Metadata.DEFAULT_TYPE);
    headers.putAll(object.metadata().headers());
    for (String name : Metadata.STANDARD) {
      request
          .parameter("response-" + name)
          .ifPresent(it -> headers.put(name, S3Request.headerText(it)));
    }
    ContentType type = Responses.contentType(headers.remove(Metadata.CONTENT_TYPE));
    HttpResponse head = Responses.with(headers).withStatus(range.isPresent() ? 206 : 200);
    return withBody(head, type, object, range.orElse(new ByteRange(0, size)));
  }

  private Optional<ByteRange> range(StoredObject object) {
    Optional<Integer> part = request.partNumber();
    Optional<String> range = request.header("range");
    if (part.isPresent() && range.isPresent()) {
      throw S3Error.INVALID_REQUEST.because("a request has either Range or partNumber");
    } else if (part.isPresent()) {
      return Optional.of(part(object, part.get())).filter(it -> it.length() > 0);
    }
    List<String> validators = List.of(headers.get("ETag"), headers.get("Last-Modified"));
    return range
        .filter(any -> request.header("if-range").stream().allMatch(validators::contains))
        .flatMap(it -> ByteRange.ofRead(it, object.file().length()));
  }

  /** An object whose parts differed in length counts as one part. */
  private ByteRange part(StoredObject object, int number) {
    long size = object.file().length();
    String stored = object.metadata().ofBytes().get(Metadata.PART_SIZE);
    long each = stored == null ? Math.max(1, size) : Long.parseLong(stored);
    long count = Math.max(1, (size + each - 1) / each);
    if (number > count) {
      throw S3Error.INVALID_PART_NUMBER.because("the object's last part is " + count);
    } else if (object.etag().contains("-")) {
      headers.put("x-amz-mp-parts-count", Long.toString(count));
    }
    return new ByteRange((number - 1) * each, Math.min(size, number * each));
  }

  private CompletionStage<HttpResponse> withBody(
      HttpResponse head, ContentType type, StoredObject object, ByteRange range) {
    long length = range.length();
    if (length == 0) {
      return completedFuture(head.withEntity(type, ByteString.emptyByteString()));
    } else if (call.operation() == Operation.HEAD_OBJECT) {
      return completedFuture(head.withEntity(HttpEntities.create(type, length, Source.empty())));
    } else if (length <= GfsLimits.BLOCK) {
      return storage
          .gfs()
          .readAt(object.file(), range.begin(), (int) length)
          .thenApply(bytes -> head.withEntity(type, bytes));
    }
    Transfer transfer = storage.transfers().begin();
    Source<ByteString, ?> bytes = storage.read(object, range, transfer);
    return Bodies.streamed(type, length, bytes, transfer::end, storage.system())
        .thenApply(body -> head.withEntity(body.entity()));
  }
}
