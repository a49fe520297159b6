package dev.troupe.gfs.s3.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.s3.Generator;
import dev.troupe.gfs.s3.body.Payload;
import dev.troupe.gfs.s3.wire.S3Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.checksums.DefaultChecksumAlgorithm;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** The AWS SDK signs drawn requests, which are sent nowhere. */
class SignatureTest {
  private static final String SECRET = "secret";

  private static SignRequest.Builder<AwsCredentialsIdentity> request(Generator draw, byte[] data) {
    return SignRequest.builder(AwsCredentialsIdentity.create("key", SECRET))
        .request(
            SdkHttpRequest.builder()
                .method(SdkHttpMethod.PUT)
                .uri(
                    URI.create(
                        "http://127.0.0.1:1/b/" + SdkHttpUtils.urlEncodeIgnoreSlashes(draw.text())))
                .putRawQueryParameter(draw.text(), draw.text())
                .putRawQueryParameter(draw.text(), "")
                .putHeader("x-amz-meta-a", "a  " + draw.text() + "z")
                .putHeader("Content-Length", Integer.toString(data.length))
                .build())
        .payload(ContentStreamProvider.fromByteArray(data))
        .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, "s3")
        .putProperty(AwsV4HttpSigner.REGION_NAME, "any-where-1")
        .putProperty(AwsV4FamilyHttpSigner.DOUBLE_URL_ENCODE, false)
        .putProperty(AwsV4FamilyHttpSigner.NORMALIZE_PATH, false);
  }

  private static S3Request received(SignedRequest signed, UnaryOperator<String> onTheWay) {
    Map<String, String> headers = new HashMap<>();
    signed
        .request()
        .forEachHeader((name, all) -> headers.put(name.toLowerCase(Locale.ROOT), all.get(0)));
    return S3Request.parse("PUT", onTheWay.apply(signed.request().getUri().toString()), headers);
  }

  private static boolean passes(S3Request request, Instant now) {
    return Generator.unlessRefused(() -> Signature.of(request, now))
        .flatMap(it -> it)
        .filter(it -> it.isBy(SECRET))
        .isPresent();
  }

  @Test
  void aSignatureHoldsForItsRequestSecretAndTime() {
    Generator.forSeeds(
        200,
        draw -> {
          SignedRequest signed = AwsV4HttpSigner.create().sign(request(draw, new byte[0]).build());
          S3Request request = received(signed, same -> same);
          Instant now = Instant.now();
          assertThat(passes(request, now)).isTrue();
          assertThat(
                  passes(request, now.plusSeconds(1000)) || passes(request, now.minusSeconds(1000)))
              .isFalse();
          assertThat(Signature.of(request, now).orElseThrow().isBy("other")).isFalse();
          Generator.unlessRefused(() -> received(signed, draw::damaged))
              .filter(
                  it -> !it.name().equals(request.name()) || !it.query().equals(request.query()))
              .ifPresent(changed -> assertThat(passes(changed, now)).isFalse());
          request.headers().put("x-amz-meta-a", "changed");
          assertThat(passes(request, now)).isFalse();
          request.headers().compute("authorization", (name, value) -> draw.damaged(value));
          assertThat(passes(request, now)).isFalse();
        });
  }

  @Test
  void aPresignedUrlExpires() {
    Generator.forSeeds(
        20,
        draw -> {
          var url = request(draw, new byte[0]);
          url.request(url.build().request().copy(it -> it.protocol("https")))
              .putProperty(
                  AwsV4FamilyHttpSigner.AUTH_LOCATION,
                  AwsV4FamilyHttpSigner.AuthLocation.QUERY_STRING)
              .putProperty(AwsV4FamilyHttpSigner.PAYLOAD_SIGNING_ENABLED, false)
              .putProperty(AwsV4FamilyHttpSigner.EXPIRATION_DURATION, Duration.ofHours(1));
          S3Request request = received(AwsV4HttpSigner.create().sign(url.build()), same -> same);
          assertThat(passes(request, Instant.now().plusSeconds(3000))).isTrue();
          assertThat(passes(request, Instant.now().plusSeconds(3601))).isFalse();
        });
  }

  /** boto3 has made these. */
  @ParameterizedTest
  @CsvSource({
    "GET,/b/%C3%A4%20%2B?response-content-type=a%2Fb&AWSAccessKeyId=key&Signature=sf7h9FIMYU2ZAUJPTwfv6CGwLVg%3D&Expires=1798779606",
    "PUT,/b/k?AWSAccessKeyId=key&Signature=ea5hgC%2B2fC23GO1wDuVuEdiObDs%3D&content-type=a%2Fb&x-amz-meta-a=b%20c&Expires=1798779606",
    "PUT,/b/k?uploadId=u&partNumber=1&AWSAccessKeyId=key&Signature=lyVwVgufCXpoAgsc6%2B9DOGScIJk%3D&Expires=1798779606",
    "GET,/b?prefix=a&encoding-type=url&AWSAccessKeyId=key&Signature=jN7AO6tcm%2FVWFsSzYK1wBFuhkGY%3D&Expires=1798779606"
  })
  void version2HoldsInUrls(String method, String url) {
    S3Request request = S3Request.parse(method, url, Map.of());
    Instant expiry = Instant.ofEpochSecond(Long.parseLong(request.text("Expires")));
    assertThat(passes(request, expiry)).isTrue();
    assertThat(passes(request, expiry.plusSeconds(1))).isFalse();
    assertThat(passes(S3Request.parse("DELETE", url, Map.of()), expiry)).isFalse();
    assertThat(passes(S3Request.parse(method, url + "&x-amz-copy-source=b/c", Map.of()), expiry))
        .isFalse();
  }

  @Test
  void aSignedBodyCannotBeChanged() {
    Generator.forSeeds(
        200,
        draw -> {
          byte[] data = draw.bytes(draw.below(20) == 0 ? 400_000 : 400);
          var put =
              request(draw, data)
                  .putProperty(AwsV4FamilyHttpSigner.CHUNK_ENCODING_ENABLED, draw.below(3) > 0);
          if (draw.below(2) == 0) {
            put.putProperty(
                AwsV4FamilyHttpSigner.CHECKSUM_ALGORITHM, DefaultChecksumAlgorithm.CRC32);
          }
          SignedRequest signed = AwsV4HttpSigner.create().sign(put.build());
          S3Request request = received(signed, same -> same);
          ByteString body = bodyOf(signed);
          assertThat(verified(request, body)).isEqualTo(data);
          if (body.nonEmpty()) {
            Generator.unlessRefused(() -> verified(request, draw.damaged(body)))
                .ifPresent(passed -> assertThat(passed).isEqualTo(data));
          }
        });
  }

  private static ByteString bodyOf(SignedRequest signed) {
    try (InputStream body = signed.payload().orElseThrow().newStream()) {
      return ByteString.fromArray(body.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] verified(S3Request request, ByteString body) {
    Signature signature = Signature.of(request, Instant.now()).orElseThrow();
    Payload payload = new Payload(request, signature.chunks(SECRET), Optional.empty());
    byte[] data = payload.decode(body).toArray();
    payload.finish();
    return data;
  }
}
