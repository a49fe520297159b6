package dev.troupe.gfs.s3.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.s3.body.ChunkSignatures;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Failure;
import dev.troupe.gfs.s3.wire.S3Request;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The signature of a request, well-formed and not expired. */
sealed interface Signature permits SignatureV2, SignatureV4 {

  /** Empty for an anonymous request. */
  static Optional<Signature> of(S3Request request, Instant now) {
    if (request.parameter("X-Amz-Algorithm").isPresent()) {
      return Optional.of(SignatureV4.ofQuery(request, now));
    } else if (request.parameter("AWSAccessKeyId").isPresent()) {
      return Optional.of(SignatureV2.ofQuery(request, now));
    }
    return request.header("authorization").map(it -> SignatureV4.ofHeader(request, it, now));
  }

  String accessKey();

  boolean isBy(String secret);

  /** The chain that continues this signature in the body. */
  Optional<ChunkSignatures> chunks(String secret);

  static byte[] hmac(String algorithm, byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(algorithm);
      mac.init(new SecretKeySpec(key, algorithm));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Takes the same time wherever they differ. */
  static boolean same(String computed, String shown) {
    return MessageDigest.isEqual(computed.getBytes(UTF_8), shown.getBytes(UTF_8));
  }

  static S3Failure expired() {
    return S3Error.ACCESS_DENIED.because("Request has expired");
  }
}
