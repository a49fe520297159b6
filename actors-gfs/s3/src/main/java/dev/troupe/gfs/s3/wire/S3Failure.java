package dev.troupe.gfs.s3.wire;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.objects.ObjectException;
import dev.troupe.gfs.objects.ObjectProblem;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A failed request, as the client is told of it. */
public final class S3Failure extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Logger LOG = LoggerFactory.getLogger(S3Failure.class);
  private static final int MAX_SHOWN = 1000;

  private final S3Error error;

  /** The message may quote bad input, which must not break the XML around it. */
  S3Failure(S3Error error, String message) {
    super(
        message
            .substring(0, Math.min(message.length(), MAX_SHOWN))
            .replaceAll("[\\p{Cc}\\x{FFFE}\\x{FFFF}]", "?"),
        null,
        false,
        false);
    this.error = error;
  }

  /** Translates any failure, and logs an unexpected one. */
  public static S3Failure of(Throwable failure) {
    Throwable cause = GfsException.unwrapped(failure);
    if (cause instanceof S3Failure known) {
      return known;
    } else if (cause instanceof ObjectException declined) {
      return errorOf(declined.problem()).because(declined.getMessage());
    } else if (GfsException.isDenial(cause)) {
      return S3Error.ACCESS_DENIED.because(cause.getMessage());
    } else if (cause instanceof GfsException refused) {
      S3Error error =
          refused.exceededQuota().isPresent() ? S3Error.QUOTA_EXCEEDED : errorOf(refused.why());
      return error.because(refused.getMessage());
    }
    LOG.warn("an S3 request has failed", cause);
    return S3Error.INTERNAL.because(cause.toString());
  }

  private static S3Error errorOf(Refusal why) {
    return switch (why) {
      case NOT_FOUND -> S3Error.NO_SUCH_KEY;
      case BAD_REQUEST, NOT_A_FOLDER, IS_A_FOLDER -> S3Error.INVALID_ARGUMENT;
      case BUSY -> S3Error.SLOW_DOWN;
      case NO_ROOM -> S3Error.INSUFFICIENT_STORAGE;
      default -> S3Error.UNAVAILABLE;
    };
  }

  private static S3Error errorOf(ObjectProblem problem) {
    return switch (problem) {
      case NO_SUCH_BUCKET -> S3Error.NO_SUCH_BUCKET;
      case NO_SUCH_KEY -> S3Error.NO_SUCH_KEY;
      case BUCKET_EXISTS -> S3Error.BUCKET_ALREADY_EXISTS;
      case BUCKET_NOT_EMPTY -> S3Error.BUCKET_NOT_EMPTY;
      case PRECONDITION_FAILED -> S3Error.PRECONDITION_FAILED;
      case BAD_KEY, CONFLICT -> S3Error.INVALID_ARGUMENT;
      case METADATA_TOO_LARGE -> S3Error.METADATA_TOO_LARGE;
      case SOURCE_CHANGED -> S3Error.CONFLICT;
    };
  }

  /** For {@code exceptionally}: the alternative for these errors. Others stay failures. */
  public static <T> Function<Throwable, T> recover(Supplier<T> alternative, S3Error... errors) {
    return failure -> {
      S3Failure known = of(failure);
      if (List.of(errors).contains(known.error)) {
        return alternative.get();
      }
      throw known;
    };
  }

  /** For {@code exceptionally}: fails with this in place of those errors. */
  public <T> Function<Throwable, T> insteadOf(S3Error... errors) {
    return recover(
        () -> {
          throw this;
        },
        errors);
  }

  public S3Error error() {
    return error;
  }

  /** Adds code and message to the open element. */
  public XmlWriter describe(XmlWriter xml) {
    return xml.add("Code", error.code()).add("Message", getMessage());
  }

  public XmlWriter xml() {
    return describe(new XmlWriter().open("Error"));
  }

  /** The SDKs print the id, by which an operator finds the failure in the debug log. */
  public HttpResponse response() {
    String id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    LOG.debug("S3 request {} has failed with {}: {}", id, error.code(), getMessage());
    return xml()
        .add("RequestId", id)
        .response()
        .withStatus(error.status())
        .addHeader(RawHeader.create("x-amz-request-id", id));
  }
}
