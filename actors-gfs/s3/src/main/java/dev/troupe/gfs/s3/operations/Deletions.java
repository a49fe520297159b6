package dev.troupe.gfs.s3.operations;

import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.s3.wire.ObjectName;
import dev.troupe.gfs.s3.wire.Preconditions;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.Unsupported;
import dev.troupe.gfs.s3.wire.XmlElement;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** DeleteObject and DeleteObjects. */
public final class Deletions {
  private static final int MAX_KEYS = 1000;

  /** So many share a write of the master's log. */
  private static final int AT_ONCE = 32;

  private record Deletion(ObjectName name, String version, Condition condition) {}

  private record Outcome(Deletion deletion, Optional<S3Failure> failure) {}

  private final Call call;

  public Deletions(Call call) {
    this.call = call;
  }

  public CompletionStage<HttpResponse> one() {
    return delete(call.name(), Preconditions.of(call.request()).ofChange())
        .thenApply(done -> Responses.noContent());
  }

  public CompletionStage<HttpResponse> many() {
    return call.bucket().thenCompose(bucket -> call.withBody(this::deleteListed));
  }

  private CompletionStage<HttpResponse> deleteListed(ByteString body) {
    XmlElement list = XmlElement.parse(body, "Delete");
    boolean quiet = Boolean.parseBoolean(list.optional("Quiet").orElse(""));
    List<Deletion> all = list.all("Object", MAX_KEYS).stream().map(this::read).toList();
    Source<Outcome, ?> reported =
        Source.from(all)
            .mapAsync(AT_ONCE, this::delete)
            .filter(it -> !quiet || it.failure.isPresent());
    return call.storage()
        .run(reported, Sink.fold(new XmlWriter("DeleteResult"), Deletions::report))
        .thenApply(XmlWriter::response);
  }

  private Deletion read(XmlElement object) {
    String key = object.required("Key");
    String version = object.optional("VersionId").orElse("");
    Unsupported.refuseVersion(version);
    if (object.optional("Size").or(() -> object.optional("LastModifiedTime")).isPresent()) {
      throw Unsupported.feature("conditions on size and time");
    } else if (key.isEmpty() || key.length() > 4096) { // an empty one would name the bucket
      throw S3Error.INVALID_ARGUMENT.because("a key is empty, or longer than any path");
    }
    Optional<String> etag = object.optional("ETag").map(Preconditions::unquoted);
    if (etag.orElse("").length() > 100) {
      throw S3Error.INVALID_ARGUMENT.because("an ETag is too long");
    }
    return new Deletion(
        call.name().withKey(key), version, etag.map(Condition::matching).orElse(Condition.NONE));
  }

  private CompletionStage<Outcome> delete(Deletion deletion) {
    CompletionStage<Done> deleted =
        call.caller().mayWrite(deletion.name)
            ? delete(deletion.name, deletion.condition)
            : failedFuture(call.caller().denied());
    return deleted.handle(
        (done, failure) -> new Outcome(deletion, Optional.ofNullable(failure).map(S3Failure::of)));
  }

  private CompletionStage<Done> delete(ObjectName name, Condition condition) {
    CompletionStage<Done> deleted = call.objects().delete(name.inGfs(), condition);
    return name.key().endsWith("/") ? call.caller().deletingFolder(name.path(), deleted) : deleted;
  }

  private static XmlWriter report(XmlWriter xml, Outcome outcome) {
    xml.open(outcome.failure.isPresent() ? "Error" : "Deleted")
        .add("Key", outcome.deletion.name.key())
        .addUnlessEmpty("VersionId", outcome.deletion.version);
    outcome.failure.ifPresent(failure -> failure.describe(xml));
    return xml.end();
  }
}
