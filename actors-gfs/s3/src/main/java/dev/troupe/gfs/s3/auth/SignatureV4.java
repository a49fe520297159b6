package dev.troupe.gfs.s3.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.ChunkSignatures;
import dev.troupe.gfs.s3.body.Payload;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.UriText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Signature version 4, in a header or a URL. Any region is taken.
 *
 * @param scope {@code day/region/s3/aws4_request}
 * @param payload the hash of the body, or the word in its place
 */
record SignatureV4(
    S3Request request,
    String accessKey,
    String scope,
    Instant time,
    List<String> signedHeaders,
    String payload,
    String value)
    implements Signature {

  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final String IN_QUERY = "X-Amz-Signature";
  private static final Duration MAX_SKEW = Duration.ofMinutes(15);
  private static final Duration MAX_LIFETIME = Duration.ofDays(7);
  private static final HexFormat HEX = HexFormat.of();
  private static final String HASH_OF_NOTHING = sha256("");
  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final Pattern FIELD = Pattern.compile("[ ,](\\w+)=([^ ,]*)");
  private static final Pattern CREDENTIAL =
      Pattern.compile("(.*)/((\\d{8})/[^/]*/s3/aws4_request)");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  static SignatureV4 ofHeader(S3Request request, String authorization, Instant now) {
    if (!authorization.startsWith(ALGORITHM + " ")) {
      throw S3Error.INVALID_REQUEST.because(
          "The authorization mechanism you have provided is not supported. Please use "
              + ALGORITHM
              + "."); // s3cmd looks for these words
    }
    Map<String, String> fields = new HashMap<>();
    FIELD.matcher(authorization).results().forEach(it -> fields.put(it.group(1), it.group(2)));
    String payload =
        request
            .header(Payload.SHA256_HEADER)
            .orElseThrow(
                () -> S3Error.INVALID_REQUEST.because(Payload.SHA256_HEADER + " is missing"));
    SignatureV4 signature =
        read(
            request,
            name -> fields.getOrDefault(name, ""),
            payload,
            S3Error.AUTHORIZATION_HEADER_MALFORMED);
    if (Duration.between(signature.time, now).abs().compareTo(MAX_SKEW) > 0) {
      throw S3Error.TIME_TOO_SKEWED.because("the request's time is too far from " + now);
    }
    return signature;
  }

  static SignatureV4 ofQuery(S3Request request, Instant now) {
    S3Error malformed = S3Error.AUTHORIZATION_QUERY_MALFORMED;
    String lifetime = request.text("X-Amz-Expires");
    if (!request.text("X-Amz-Algorithm").equals(ALGORITHM)) {
      throw malformed.because("X-Amz-Algorithm must be " + ALGORITHM);
    } else if (!lifetime.matches("-?\\d{1,6}")
        || Long.parseLong(lifetime) > MAX_LIFETIME.toSeconds()) {
      throw malformed.because(
          "X-Amz-Expires must be a number of seconds up to " + MAX_LIFETIME.toSeconds());
    }
    String payload = request.header(Payload.SHA256_HEADER).orElse(Payload.UNSIGNED);
    SignatureV4 signature =
        read(request, name -> request.text("X-Amz-" + name), payload, malformed);
    if (now.isAfter(signature.time.plusSeconds(Long.parseLong(lifetime)))) {
      throw Signature.expired();
    } else if (signature.time.isAfter(now.plus(MAX_SKEW))) {
      throw S3Error.ACCESS_DENIED.because("Request is not valid yet");
    }
    return signature;
  }

  private static SignatureV4 read(
      S3Request request, UnaryOperator<String> field, String payload, S3Error malformed) {
    Instant time = timeOf(request);
    Matcher credential = CREDENTIAL.matcher(field.apply("Credential"));
    List<String> signed = List.of(field.apply("SignedHeaders").split(";"));
    if (!credential.matches() || !TIME.format(time).startsWith(credential.group(3))) {
      throw malformed.because(
          "Credential must be key/day/region/s3/aws4_request, of the request's day");
    } else if (!signed.contains("host") || Set.copyOf(signed).size() < signed.size()) {
      throw malformed.because("SignedHeaders must include host, and no name twice");
    }
    refuseUnsigned(request, signed);
    return new SignatureV4(
        request,
        credential.group(1),
        credential.group(2),
        time,
        signed,
        payload,
        field.apply("Signature"));
  }

  private static Instant timeOf(S3Request request) {
    String text = request.header("x-amz-date").or(() -> request.header("date")).orElse("");
    try {
      return TIME.parse(text, Instant::from);
    } catch (DateTimeException e) {
      return Times.ofHeader(text)
          .orElseThrow(() -> S3Error.ACCESS_DENIED.because("x-amz-date or Date must be a time"));
    }
  }

  /** Else the holder of a presigned PUT could make it a copy of any object of the signer's. */
  private static void refuseUnsigned(S3Request request, List<String> signed) {
    Set<String> unsigned = new TreeSet<>(request.headersWith(S3Request.AMZ).keySet());
    signed.forEach(unsigned::remove);
    request.query().keySet().forEach(name -> unsigned.remove(name.toLowerCase(Locale.ROOT)));
    unsigned.remove(Payload.SHA256_HEADER);
    if (!unsigned.isEmpty()) {
      throw S3Error.ACCESS_DENIED.because("these headers are not signed: " + unsigned);
    }
  }

  /** Some clients sign S3's encoding of the path, while their HTTP library sends another. */
  @Override
  public boolean isBy(String secret) {
    byte[] key = signingKey(secret);
    return signs(request.rawPath(), key)
        || signs(UriText.encodePath(UriText.decode(request.rawPath())), key);
  }

  private boolean signs(String path, byte[] key) {
    List<String> lines = new ArrayList<>(List.of(request.method(), path, canonicalQuery()));
    for (String name : signedHeaders) {
      lines.add(name + ":" + SPACES.matcher(request.header(name).orElse("")).replaceAll(" "));
    }
    lines.addAll(List.of("", String.join(";", signedHeaders), payload));
    return Signature.same(sign(key, "", sha256(String.join("\n", lines))), value);
  }

  private String canonicalQuery() {
    Map<String, String> encoded = new TreeMap<>();
    request
        .query()
        .forEach((name, text) -> encoded.put(UriText.encode(name), UriText.encode(text)));
    encoded.remove(IN_QUERY);
    return encoded.entrySet().stream()
        .map(it -> it.getKey() + "=" + it.getValue())
        .collect(Collectors.joining("&"));
  }

  private byte[] signingKey(String secret) {
    byte[] key = ("AWS4" + secret).getBytes(UTF_8);
    for (String step : scope.split("/", -1)) {
      key = Signature.hmac("HmacSHA256", key, step);
    }
    return key;
  }

  private String sign(byte[] key, String kind, String hashes) {
    String text = String.join("\n", ALGORITHM + kind, TIME.format(time), scope, hashes);
    return HEX.formatHex(Signature.hmac("HmacSHA256", key, text));
  }

  private static String sha256(String text) {
    return HEX.formatHex(Algorithm.SHA256.of(List.of(text.getBytes(UTF_8))));
  }

  @Override
  public Optional<ChunkSignatures> chunks(String secret) {
    return payload.startsWith("STREAMING-" + ALGORITHM)
        ? Optional.of(new Chain(signingKey(secret)))
        : Optional.empty();
  }

  /** Each signature covers the one before it, so no chunk can be moved or left out. */
  private final class Chain implements ChunkSignatures {
    private final byte[] key;
    private String previous = value;

    Chain(byte[] key) {
      this.key = key;
    }

    @Override
    public void verifyChunk(byte[] sha256, String signature) {
      verify("-PAYLOAD", HASH_OF_NOTHING + "\n" + HEX.formatHex(sha256), signature);
    }

    @Override
    public void verifyTrailer(byte[] sha256, String signature) {
      verify("-TRAILER", HEX.formatHex(sha256), signature);
    }

    private void verify(String kind, String hashes, String shown) {
      previous = sign(key, kind, previous + "\n" + hashes);
      if (!Signature.same(previous, shown)) {
        throw S3Error.SIGNATURE_MISMATCH.because("a signature within the body is wrong");
      }
    }
  }
}
