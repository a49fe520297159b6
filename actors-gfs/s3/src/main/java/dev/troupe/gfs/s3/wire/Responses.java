package dev.troupe.gfs.s3.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.MediaRange;
import org.apache.pekko.http.scaladsl.model.MediaType;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import scala.Option;

/** The forms of the port's answers. */
public final class Responses {

  /** Well below the 30 s after which the SDKs give up. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

  private Responses() {}

  public static HttpResponse noContent() {
    return HttpResponse.create().withStatus(204);
  }

  /** An empty answer with these headers. */
  public static HttpResponse with(Map<String, String> headers) {
    List<HttpHeader> all = new ArrayList<>();
    headers.forEach((name, value) -> all.add(RawHeader.create(name, bytewise(value))));
    return HttpResponse.create().withHeaders(all);
  }

  /**
   * A type that is sent as it was stored. S3 takes any text, but Pekko drops a raw header of this
   * name, and its factories refuse wildcards, multipart types and those without a slash.
   */
  public static ContentType contentType(String text) {
    return new Verbatim(bytewise(text)).toContentType();
  }

  private static final class Verbatim extends MediaType.Binary {
    Verbatim(String text) {
      super(text, "", "", new MediaType.Compressibility(false), Option.<String>empty().toList());
    }

    /** Java cannot inherit Scala's form of it. */
    @Override
    public MediaRange withQValue(double quality) {
      return withQValue((float) quality);
    }
  }

  /** Pekko reads headers as UTF-8, but sends only the low byte of each character. */
  private static String bytewise(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  /**
   * Answers work that may take minutes. As in S3, a slow answer has status 200 and white space
   * before its result or error.
   */
  public static CompletionStage<HttpResponse> patiently(
      CompletionStage<XmlWriter> work, ActorSystem<?> system) {
    return patiently(work, KEEP_ALIVE, system);
  }

  static CompletionStage<HttpResponse> patiently(
      CompletionStage<XmlWriter> work, Duration pause, ActorSystem<?> system) {
    CompletableFuture<Boolean> slow = new CompletableFuture<>();
    Cancellable timer =
        system
            .scheduler()
            .scheduleOnce(pause, () -> slow.complete(true), system.executionContext());
    var unused =
        work.whenComplete(
            (xml, failure) -> {
              timer.cancel();
              slow.complete(false);
            });
    return slow.thenCompose(
        late ->
            late ? completedFuture(keptAlive(work, pause)) : work.thenApply(XmlWriter::response));
  }

  private static HttpResponse keptAlive(CompletionStage<XmlWriter> work, Duration pause) {
    Source<ByteString, ?> body =
        Source.completionStage(work.exceptionally(failure -> S3Failure.of(failure).xml()))
            .map(XmlWriter::bytes)
            .keepAlive(pause, () -> ByteString.fromString(" "))
            .prepend(Source.single(XmlWriter.DECLARATION));
    return HttpResponse.create().withEntity(HttpEntities.createChunked(XmlWriter.TYPE, body));
  }
}
