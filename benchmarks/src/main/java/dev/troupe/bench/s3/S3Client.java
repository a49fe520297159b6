package dev.troupe.bench.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.bench.gfs.Content;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * A thin client for one bucket, since an SDK would take the processors from the servers. Like
 * rclone, it signs the headers but not the body.
 */
record S3Client(String server, String keyId, String secret, Optional<SSLSocketFactory> tls) {
  static final String HOST = "127.0.0.1";
  static final String KEY = "bench";
  static final String SECRET = UUID.randomUUID().toString();

  private static final int LIMIT_MILLIS = 120_000;
  private static final int BUFFER = 128 << 10;
  private static final String UNSIGNED = "UNSIGNED-PAYLOAD";
  private static final String SIGNED = "host;x-amz-content-sha256;x-amz-date";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  static {
    System.setProperty("http.maxConnections", "64"); // The JDK keeps only five open.
  }

  static S3Client onLoopback(int port) {
    return new S3Client(HOST + ":" + port, KEY, SECRET, Optional.empty());
  }

  void createBucket() throws IOException {
    put("", new Content(0));
  }

  void put(String key, Content content) throws IOException {
    HttpURLConnection http = open("PUT", key, "");
    http.setDoOutput(true);
    if (content.length() > BUFFER) {
      http.setFixedLengthStreamingMode(content.length());
    }
    try (OutputStream out = http.getOutputStream()) {
      content.writeTo(out);
    }
    text(http);
  }

  /** Returns the checksum of what was read. */
  long get(String key) throws IOException {
    HttpURLConnection http = open("GET", key, "");
    try (InputStream in = body(http)) {
      CRC32C sum = new CRC32C();
      byte[] buffer = new byte[(int) Math.max(1, Math.min(BUFFER, http.getContentLengthLong()))];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        sum.update(buffer, 0, count);
      }
      return sum.getValue();
    }
  }

  void delete(String key) throws IOException {
    text(open("DELETE", key, ""));
  }

  /** All keys with a prefix, in pages of a thousand. */
  List<String> list(String prefix) throws IOException {
    List<String> keys = new ArrayList<>();
    String query = "list-type=2&max-keys=1000&prefix=" + URLEncoder.encode(prefix, UTF_8);
    List<String> next = List.of();
    do {
      String from =
          next.isEmpty() ? "" : "continuation-token=" + URLEncoder.encode(next.get(0), UTF_8) + "&";
      String page = text(open("GET", "", from + query));
      keys.addAll(elements(page, "<Key>"));
      next = elements(page, "<NextContinuationToken>");
    } while (!next.isEmpty());
    return keys;
  }

  private static List<String> elements(String xml, String tag) {
    List<String> texts = new ArrayList<>();
    for (int at = xml.indexOf(tag); at >= 0; at = xml.indexOf(tag, at + 1)) {
      texts.add(xml.substring(at + tag.length(), xml.indexOf('<', at + 1)));
    }
    return texts;
  }

  private static String text(HttpURLConnection http) throws IOException {
    try (InputStream in = body(http)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static InputStream body(HttpURLConnection http) throws IOException {
    if (http.getResponseCode() < HttpURLConnection.HTTP_MULT_CHOICE) {
      return http.getInputStream();
    }
    try (InputStream error = http.getErrorStream()) {
      String why = error == null ? "" : new String(error.readAllBytes(), UTF_8);
      throw new IOException(http.getURL() + ": " + http.getResponseCode() + " " + why);
    }
  }

  private HttpURLConnection connect(String method, String target) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create((tls.isPresent() ? "https://" : "http://") + server + target)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    tls.ifPresent(sockets -> ((HttpsURLConnection) http).setSSLSocketFactory(sockets));
    http.setRequestMethod(method);
    http.setInstanceFollowRedirects(false);
    http.setReadTimeout(LIMIT_MILLIS);
    return http;
  }

  /** The query is encoded and sorted. */
  private HttpURLConnection open(String method, String key, String query) throws IOException {
    String path = key.isEmpty() ? "/bench" : "/bench/" + key;
    HttpURLConnection http = connect(method, query.isEmpty() ? path : path + "?" + query);
    String time = TIME.format(Instant.now());
    String headers =
        "host:" + server + "\nx-amz-content-sha256:" + UNSIGNED + "\nx-amz-date:" + time + "\n";
    http.setRequestProperty("x-amz-content-sha256", UNSIGNED);
    http.setRequestProperty("x-amz-date", time);
    try {
      http.setRequestProperty(
          "Authorization",
          sign(time, String.join("\n", method, path, query, headers, SIGNED, UNSIGNED)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
    return http;
  }

  private String sign(String time, String request) throws GeneralSecurityException {
    String scope = time.substring(0, time.indexOf('T')) + "/us-east-1/s3/aws4_request";
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(request.getBytes(UTF_8));
    List<String> steps = new ArrayList<>(List.of(scope.split("/", -1)));
    steps.add(String.join("\n", "AWS4-HMAC-SHA256", time, scope, HexFormat.of().formatHex(hash)));
    Mac mac = Mac.getInstance("HmacSHA256");
    byte[] key = ("AWS4" + secret).getBytes(UTF_8);
    for (String step : steps) {
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      key = mac.doFinal(step.getBytes(UTF_8));
    }
    return "AWS4-HMAC-SHA256 Credential="
        + keyId
        + "/"
        + scope
        + ", SignedHeaders="
        + SIGNED
        + ", Signature="
        + HexFormat.of().formatHex(key);
  }
}
