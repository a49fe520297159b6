package dev.troupe.gfs.s3.wire;

import dev.troupe.gfs.objects.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditional headers of a request (RFC 9110, §13). */
public record Preconditions(
    Optional<String> match,
    Optional<String> noneMatch,
    Optional<Instant> modifiedSince,
    Optional<Instant> unmodifiedSince) {

  public static Preconditions of(S3Request request) {
    return read(request, "");
  }

  public static Preconditions ofCopySource(S3Request request) {
    return read(request, "x-amz-copy-source-");
  }

  private static Preconditions read(S3Request request, String prefix) {
    return new Preconditions(
        request.header(prefix + "if-match"),
        request.header(prefix + "if-none-match"),
        request.header(prefix + "if-modified-since").flatMap(Times::ofHeader),
        request.header(prefix + "if-unmodified-since").flatMap(Times::ofHeader));
  }

  /** Whether the object is the one that the client expects. */
  public boolean isExpected(String etag, long modifiedMillis) {
    return match
        .map(tags -> lists(tags, etag))
        .or(() -> unmodifiedSince.map(since -> modifiedMillis / 1000 <= since.getEpochSecond()))
        .orElse(true);
  }

  /** Whether the object differs from the one that the client has. */
  public boolean isModified(String etag, long modifiedMillis) {
    return noneMatch
        .map(tags -> !lists(tags.replace("W/", ""), etag))
        .or(() -> modifiedSince.map(since -> modifiedMillis / 1000 > since.getEpochSecond()))
        .orElse(true);
  }

  private static boolean lists(String tags, String etag) {
    return etags(tags).stream().anyMatch(it -> it.equals("*") || it.equals(etag));
  }

  private static List<String> etags(String header) {
    return Stream.of(header.split(",", -1)).map(Preconditions::unquoted).toList();
  }

  /** The condition of a change, which the master judges. */
  public Condition ofChange() {
    if (unmodifiedSince.isPresent()) {
      throw Unsupported.feature("If-Unmodified-Since for a change");
    }
    return new Condition(
        match.map(Preconditions::etags).orElse(List.of()),
        noneMatch.map(Preconditions::etags).orElse(List.of()));
  }

  /** Clients give an ETag with or without its quotes. */
  public static String unquoted(String etag) {
    return etag.strip().replace("\"", "");
  }

  public static S3Failure failed() {
    return S3Error.PRECONDITION_FAILED.because("a precondition of the request does not hold");
  }
}
