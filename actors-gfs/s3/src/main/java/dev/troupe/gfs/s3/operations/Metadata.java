package dev.troupe.gfs.s3.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.StoredObject;
import dev.troupe.gfs.s3.body.Algorithm;
import dev.troupe.gfs.s3.body.Checksum;
import dev.troupe.gfs.s3.wire.Responses;
import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.S3Request;
import dev.troupe.gfs.s3.wire.Times;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Translates between S3's headers and an object's stored metadata. The stored names are part of the
 * data's format, and short because the master holds them in its heap.
 */
public final class Metadata {

  /** The id of the upload that has made the object. */
  public static final String UPLOAD = "u";

  /** The length of each of the object's parts but the last, if they had the same. */
  public static final String PART_SIZE = "p";

  static final String CONTENT_TYPE = "content-type";
  static final String DEFAULT_TYPE = "application/octet-stream";
  static final List<String> STANDARD =
      List.of(
          CONTENT_TYPE,
          "cache-control",
          "content-disposition",
          "content-encoding",
          "content-language",
          "expires");

  private static final String USER = "x-amz-meta-";
  private static final int MAX_USER_BYTES = 2048;
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;
  private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

  /** Leaves space for what a completion adds, so that it is the upload's start that is refused. */
  private static final int MAX_BYTES = ObjectMetadata.MAX_BYTES - 2048;

  private Metadata() {}

  /** The headers that are kept with the object. */
  public static Map<String, String> headersOf(S3Request request) {
    Map<String, String> kept = new TreeMap<>(request.headersWith(USER));
    if (!kept.keySet().stream().allMatch(TOKEN.asMatchPredicate())) {
      throw S3Error.INVALID_ARGUMENT.because("a name in the metadata is no header's name");
    }
    requireAtMost(MAX_USER_BYTES, bytesOf(kept) - kept.size() * USER.length(), "user's metadata");
    STANDARD.forEach(name -> request.header(name).ifPresent(value -> kept.put(name, value)));
    kept.remove(CONTENT_TYPE, DEFAULT_TYPE);
    kept.computeIfPresent("content-encoding", (name, value) -> withoutFraming(value));
    kept.remove("content-encoding", "");
    if (kept.values().stream().anyMatch(value -> value.indexOf(REPLACEMENT_CHARACTER) >= 0)) {
      throw S3Error.INVALID_ARGUMENT.because("a header of the object is neither ASCII nor UTF-8");
    }
    requireAtMost(MAX_BYTES, bytesOf(kept), "object's headers");
    return kept;
  }

  private static int bytesOf(Map<String, String> headers) {
    return headers.entrySet().stream()
        .mapToInt(it -> it.getKey().length() + it.getValue().getBytes(UTF_8).length)
        .sum();
  }

  private static void requireAtMost(int max, int bytes, String what) {
    if (bytes > max) {
      throw S3Error.METADATA_TOO_LARGE.because("the " + what + " may have " + max + " bytes");
    }
  }

  private static String withoutFraming(String encodings) {
    return Stream.of(encodings.split(","))
        .filter(it -> !it.strip().equals("aws-chunked"))
        .collect(Collectors.joining(","))
        .strip();
  }

  /** The stored form of a checksum, to which the caller may add. */
  public static Map<String, String> ofBytes(Optional<Checksum> checksum) {
    Map<String, String> stored = new TreeMap<>();
    checksum.ifPresent(sum -> stored.put(sum.algorithm().name(), sum.value()));
    return stored;
  }

  public static Optional<Checksum> checksum(StoredObject object) {
    Map<String, String> stored = object.metadata().ofBytes();
    return Stream.of(Algorithm.values())
        .filter(algorithm -> stored.containsKey(algorithm.name()))
        .findFirst()
        .map(algorithm -> new Checksum(algorithm, stored.get(algorithm.name())));
  }

  public static String quotedEtag(StoredObject object) {
    return '"' + object.etag() + '"';
  }

  /** The answer to a PUT. */
  public static HttpResponse receipt(StoredObject object) {
    Map<String, String> headers = new TreeMap<>(Map.of("ETag", quotedEtag(object)));
    checksum(object).ifPresent(sum -> headers.putAll(sum.headers()));
    return Responses.with(headers);
  }

  /** Adds time, ETag and checksum to the open element. */
  public static XmlWriter describe(XmlWriter xml, StoredObject object) {
    xml.add("LastModified", Times.inXml(object.file().modifiedMillis()));
    xml.add("ETag", quotedEtag(object));
    checksum(object).ifPresent(sum -> sum.addTo(xml));
    return xml;
  }

  /** Rights come from the list of users, so everything has the same owner. */
  public static XmlWriter addOwner(XmlWriter xml, String element) {
    return xml.open(element).add("ID", "troupe").add("DisplayName", "troupe").end();
  }
}
