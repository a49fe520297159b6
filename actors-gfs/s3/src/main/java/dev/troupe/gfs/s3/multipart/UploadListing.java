package dev.troupe.gfs.s3.multipart;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.s3.operations.Call;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Lists a bucket's uploads by key. They are stored by id, so each page reads all, and keeps the
 * first.
 */
public final class UploadListing {
  private static final Comparator<String> UTF8_ORDER =
      Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);

  /** An upload, or without one a common prefix. */
  private record Entry(String key, Optional<Upload> upload) {
    String id() {
      return upload.map(Upload::id).orElse("");
    }
  }

  private final Call call;
  private final S3Request request;
  private final UnaryOperator<String> encoding;
  private final int max;
  private final TreeSet<Entry> page =
      new TreeSet<>(Comparator.comparing(Entry::key, UTF8_ORDER).thenComparing(Entry::id));
  private boolean truncated;

  public UploadListing(Call call) {
    this.call = call;
    this.request = call.request();
    this.encoding = request.keyEncoding();
    this.max = request.pageSize("max-uploads");
  }

  public CompletionStage<HttpResponse> answer() {
    Source<Entry, ?> entries =
        Upload.all(call.storage(), call.name().bucket(), call.caller().requester())
            .filter(upload -> upload.name().key().startsWith(request.text("prefix")))
            .filter(upload -> call.caller().mayRead(upload.name()))
            .map(this::entryOf)
            .filter(this::isBehindMarker);
    return call.bucket()
        .thenCompose(bucket -> call.storage().run(entries, Sink.foreach(this::add)))
        .thenApply(done -> response());
  }

  private Entry entryOf(Upload upload) {
    String key = upload.name().key();
    String delimiter = request.text("delimiter");
    int cut = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, request.text("prefix").length());
    return cut < 0
        ? new Entry(key, Optional.of(upload))
        : new Entry(key.substring(0, cut + delimiter.length()), Optional.empty());
  }

  private boolean isBehindMarker(Entry entry) {
    int byKey = UTF8_ORDER.compare(entry.key, request.text("key-marker"));
    String id = request.text("upload-id-marker");
    return byKey > 0 || (byKey == 0 && !id.isEmpty() && entry.id().compareTo(id) > 0);
  }

  private void add(Entry entry) {
    page.add(entry);
    if (page.size() > max) {
      page.pollLast();
      truncated = max > 0;
    }
  }

  private HttpResponse response() {
    XmlWriter xml =
        new XmlWriter("ListMultipartUploadsResult")
            .add("Bucket", call.name().bucket())
            .add("KeyMarker", encoding.apply(request.text("key-marker")))
            .add("UploadIdMarker", request.text("upload-id-marker"))
            .addUnlessEmpty("Prefix", encoding.apply(request.text("prefix")))
            .addUnlessEmpty("Delimiter", encoding.apply(request.text("delimiter")))
            .addUnlessEmpty("EncodingType", request.text("encoding-type"))
            .add("MaxUploads", max)
            .add("IsTruncated", truncated);
    if (truncated) {
      xml.add("NextKeyMarker", encoding.apply(page.last().key))
          .add("NextUploadIdMarker", page.last().id());
    }
    for (Upload upload : page.stream().flatMap(it -> it.upload.stream()).toList()) {
      upload
          .describe(xml.open("Upload"), encoding)
          .add("Initiated", Times.inXml(upload.startedMillis()))
          .end();
    }
    page.stream()
        .filter(it -> it.upload.isEmpty())
        .forEach(it -> xml.open("CommonPrefixes").add("Prefix", encoding.apply(it.key)).end());
    return xml.response();
  }
}
