package dev.troupe.gfs.s3.body;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.net.http.Bodies;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;

/** Decodes one request's body, and verifies it against all that the request declares. */
public final class Payload {
  public static final String SHA256_HEADER = "x-amz-content-sha256";
  public static final String UNSIGNED = "UNSIGNED-PAYLOAD";

  private static final String UNSIGNED_CHUNKS = "STREAMING-UNSIGNED-PAYLOAD-TRAILER";
  private static final String SIGNED_CHUNKS = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD";
  private static final String DECODED_LENGTH = "x-amz-decoded-content-length";
  private static final Pattern SHA256 = Pattern.compile("\\p{XDigit}{64}");
  private static final Pattern MD5 = Pattern.compile("[A-Za-z0-9+/]{22}==");

  private final String form;
  private final Optional<Digest> sha256;
  private final Optional<AwsChunked> chunks;
  private final Optional<Long> length;
  private final Optional<String> md5;
  private final Optional<Checksum> inHeader;
  private final Optional<Algorithm> inTrailer;
  private final Sums sums;

  /**
   * Refuses bad headers, before any byte is read.
   *
   * @param signatures empty if the client's secret is not known
   * @param demanded the checksum that a part's upload demands
   */
  public Payload(
      S3Request request, Optional<ChunkSignatures> signatures, Optional<Algorithm> demanded) {
    form = request.header(SHA256_HEADER).orElse(UNSIGNED);
    sha256 =
        Optional.of(form).filter(SHA256.asMatchPredicate()).map(any -> Algorithm.SHA256.start());
    chunks = sha256.isPresent() ? Optional.empty() : framing(form, signatures);
    // Checked without framing too, so that undeclared framing is not stored as data.
    length =
        request
            .header(DECODED_LENGTH)
            .map(it -> S3Request.number(DECODED_LENGTH, it, 0, Long.MAX_VALUE));
    if (chunks.isEmpty() && length.isEmpty() && isLabelledAsChunks(request)) {
      throw S3Error.INVALID_REQUEST.because("aws-chunked needs a STREAMING- " + SHA256_HEADER);
    }
    md5 = request.header("content-md5").map(Payload::md5InHex);
    inHeader = describesBody(request) ? Checksum.in(request.headers()) : Optional.empty();
    inTrailer =
        request
            .header("x-amz-trailer")
            .map(it -> Algorithm.named(it.toLowerCase(Locale.ROOT).replace(Algorithm.HEADERS, "")));
    List<Algorithm> named =
        Stream.of(demanded, inHeader.map(Checksum::algorithm), inTrailer)
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    if (named.size() > 1) {
      throw S3Error.INVALID_REQUEST.because("the checksums' algorithms differ: " + named);
    }
    sums = new Sums(named.stream().findFirst());
  }

  /**
   * A completion's checksum is that of the object. The JavaScript SDK presigns a PUT with the CRC
   * of no bytes, as it does not have the body.
   */
  private static boolean describesBody(S3Request request) {
    return !(request.method().equals("POST") && request.parameter("uploadId").isPresent())
        && !request.text(Algorithm.CRC32.header()).equals("AAAAAA==");
  }

  private static boolean isLabelledAsChunks(S3Request request) {
    return request.header("content-encoding").orElse("").contains("aws-chunked")
        && !request.header("content-length").orElse("").equals("0");
  }

  private static Optional<AwsChunked> framing(String form, Optional<ChunkSignatures> signatures) {
    return switch (form) {
      case UNSIGNED -> Optional.empty();
      case UNSIGNED_CHUNKS -> Optional.of(new AwsChunked(Optional.empty()));
      case SIGNED_CHUNKS, SIGNED_CHUNKS + "-TRAILER" -> Optional.of(new AwsChunked(signatures));
      default -> throw S3Error.INVALID_ARGUMENT.because(SHA256_HEADER + " cannot be " + form);
    };
  }

  private static String md5InHex(String base64) {
    if (!MD5.matcher(base64).matches()) {
      throw S3Error.INVALID_DIGEST.because("Content-MD5 must be 16 bytes in base64");
    }
    return HexFormat.of().formatHex(Base64.getDecoder().decode(base64));
  }

  /** The length of the data, if the request tells it. */
  public Optional<Long> length(HttpEntity body) {
    return chunks.isPresent() ? length : body.getContentLengthOption().stream().boxed().findFirst();
  }

  /** The data of a body. It is unverified until {@link #finish} has returned. */
  public Source<ByteString, ?> data(HttpEntity body) {
    return Bodies.whole(body, S3Error.INCOMPLETE_BODY::because).map(this::decode);
  }

  /** Decodes a whole body in memory, so it must be known to be short. */
  public CompletionStage<ByteString> allData(HttpEntity body, ActorSystem<?> system) {
    if (body instanceof HttpEntity.Strict strict) {
      return completedFuture(strict.getData()).thenApply(this::decode);
    }
    // Copied, since bytes that trickle in would each take an object.
    ByteStringBuilder held = new ByteStringBuilder();
    return completedFuture(data(body))
        .thenCompose(all -> all.runForeach(bytes -> held.putBytes(bytes.toArrayUnsafe()), system))
        .thenApply(done -> held.result());
  }

  /** The data among the body's next bytes. */
  public ByteString decode(ByteString bytes) {
    sha256.ifPresent(digest -> digest.update(bytes));
    ByteString data = sums.add(chunks.isPresent() ? chunks.get().decode(bytes) : bytes);
    if (sums.length() > length.orElse(Long.MAX_VALUE)) {
      throw S3Error.INCOMPLETE_BODY.because("the data is longer than " + DECODED_LENGTH);
    }
    return data;
  }

  /** Throws unless the body, which has ended, is what the client meant to send. */
  public Sums.Result finish() {
    Optional<Checksum> trailing = chunks.map(AwsChunked::finish).flatMap(Checksum::in);
    Sums.Result result = sums.finish();
    if (length.isPresent() && length.get() != result.length()) {
      throw S3Error.INCOMPLETE_BODY.because(
          "the data has %s bytes, not %s".formatted(result.length(), length.get()));
    } else if (!trailing.map(Checksum::algorithm).equals(inTrailer)) {
      throw S3Error.MALFORMED_TRAILER.because("the trailer is not what x-amz-trailer says");
    } else if (sha256.isPresent()
        && !HexFormat.of().formatHex(sha256.get().finish()).equalsIgnoreCase(form)) {
      throw S3Error.SHA256_MISMATCH.because("the body does not match " + SHA256_HEADER);
    } else if (md5.isPresent() && !md5.get().equals(result.md5())) {
      throw S3Error.BAD_DIGEST.because("the data does not match Content-MD5");
    }
    Stream.concat(inHeader.stream(), trailing.stream())
        .forEach(declared -> result.checksum().orElseThrow().verify(declared));
    return result;
  }
}
