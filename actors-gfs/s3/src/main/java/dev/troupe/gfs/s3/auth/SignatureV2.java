package dev.troupe.gfs.s3.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.s3.body.ChunkSignatures;
import dev.troupe.gfs.s3.wire.S3Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Signature version 2 in a URL, with which boto3 presigns by default. */
record SignatureV2(S3Request request) implements Signature {

  /** The parameters that this version signs, as far as an operation of the port takes them. */
  private static final Pattern SUBRESOURCE =
      Pattern.compile(
          "delete|location|partNumber|response-.*|tagging|uploadId|uploads|version(Id|ing|s)");

  static SignatureV2 ofQuery(S3Request request, Instant now) {
    String expires = request.text("Expires");
    if (S3Request.number("Expires", expires, 0, Long.MAX_VALUE) < now.getEpochSecond()) {
      throw Signature.expired();
    }
    return new SignatureV2(request);
  }

  @Override
  public String accessKey() {
    return request.text("AWSAccessKeyId");
  }

  /** boto3 signs a bucket's path with a slash at its end, which it does not send. */
  @Override
  public boolean isBy(String secret) {
    return signs(request.rawPath(), secret)
        || (request.name().key().isEmpty() && signs(request.rawPath() + "/", secret));
  }

  private boolean signs(String path, String secret) {
    List<String> lines = new ArrayList<>();
    lines.add(request.method());
    lines.add(request.header("content-md5").orElse(""));
    lines.add(request.header("content-type").orElse(""));
    lines.add(request.text("Expires"));
    request.headersWith(S3Request.AMZ).forEach((name, value) -> lines.add(name + ":" + value));
    lines.add(path + subresources());
    byte[] mac = Signature.hmac("HmacSHA1", secret.getBytes(UTF_8), String.join("\n", lines));
    return Signature.same(Base64.getEncoder().encodeToString(mac), request.text("Signature"));
  }

  private String subresources() {
    List<String> signed =
        request.query().entrySet().stream()
            .filter(it -> SUBRESOURCE.matcher(it.getKey()).matches())
            .map(it -> it.getKey() + (it.getValue().isEmpty() ? "" : "=" + it.getValue()))
            .toList();
    return signed.isEmpty() ? "" : "?" + String.join("&", signed);
  }

  @Override
  public Optional<ChunkSignatures> chunks(String secret) {
    return Optional.empty();
  }
}
