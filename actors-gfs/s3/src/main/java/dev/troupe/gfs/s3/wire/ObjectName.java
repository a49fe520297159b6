package dev.troupe.gfs.s3.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.objects.ObjectKey;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A bucket and a key in it.
 *
 * @param bucket empty in a request for the whole service
 * @param key empty in a request for the bucket
 */
public record ObjectName(String bucket, String key) {
  private static final int MAX_KEY_BYTES = 1024;
  private static final Pattern BUCKET = Pattern.compile("\\w[\\w.-]{0,254}");
  private static final Pattern NEW_BUCKET =
      Pattern.compile("(?!(\\d+\\.){3}\\d+$)(?!.*(\\.[.-]|-\\.))[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");

  /** Reads an encoded {@code /bucket/key}, whose first slash may be missing. */
  public static ObjectName parse(String encoded) {
    String path = UriText.decode(encoded);
    String[] parts = path.substring(path.startsWith("/") ? 1 : 0).split("/", 2);
    if (!path.equals("/") && !isBucket(parts[0])) {
      throw S3Error.INVALID_BUCKET_NAME.because("this is no bucket's name: " + parts[0]);
    }
    return new ObjectName(parts[0], parts.length == 2 ? parts[1] : "");
  }

  /** Wider than S3's rule for new buckets, so that folders such as {@code /in} can be reached. */
  public static boolean isBucket(String name) {
    return BUCKET.matcher(name).matches();
  }

  public boolean suitsNewBucket() {
    return NEW_BUCKET.matcher(bucket).matches();
  }

  public ObjectName withKey(String other) {
    return new ObjectName(bucket, other);
  }

  /** The bucket's folder in GFS. */
  public String folder() {
    return "/" + bucket;
  }

  public String path() {
    return folder() + "/" + key;
  }

  public ObjectKey inGfs() {
    return new ObjectKey(folder(), key);
  }

  /** Refuses a key that no new object may have. */
  public void requireStorable() {
    if (key.getBytes(UTF_8).length > MAX_KEY_BYTES) {
      throw S3Error.KEY_TOO_LONG.because("a key has at most " + MAX_KEY_BYTES + " bytes");
    } else if (key.indexOf(0xFFFE) >= 0 || key.indexOf(0xFFFF) >= 0) {
      throw S3Error.INVALID_ARGUMENT.because("the key has a character that XML cannot carry");
    }
    Optional<String> problem = inGfs().problem();
    if (problem.isPresent()) {
      throw S3Error.INVALID_ARGUMENT.because("GFS cannot hold this key: " + problem.get());
    }
  }
}
