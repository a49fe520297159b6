package dev.troupe.gfs.s3.body;

import dev.troupe.gfs.s3.wire.S3Error;
import dev.troupe.gfs.s3.wire.XmlWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checksum of an object or a part.
 *
 * @param value in base64; a checksum of the parts' checksums ends with a dash and their number
 */
public record Checksum(Algorithm algorithm, String value) {
  public static final String ALGORITHM = "x-amz-checksum-algorithm";
  public static final String TYPE = "x-amz-checksum-type";
  public static final String MODE = "x-amz-checksum-mode";
  public static final String COMPOSITE = "COMPOSITE";
  public static final String FULL_OBJECT = "FULL_OBJECT";

  public static Checksum of(Algorithm algorithm, byte[] bytes) {
    return new Checksum(algorithm, Base64.getEncoder().encodeToString(bytes));
  }

  /** The one among these headers. */
  public static Optional<Checksum> in(Map<String, String> headers) {
    List<Checksum> found = new ArrayList<>();
    headers.forEach(
        (name, value) -> {
          if (name.startsWith(Algorithm.HEADERS)
              && !List.of(ALGORITHM, TYPE, MODE).contains(name)) {
            found.add(new Checksum(Algorithm.named(name.replace(Algorithm.HEADERS, "")), value));
          }
        });
    if (found.size() > 1) {
      throw S3Error.INVALID_REQUEST.because("a request has at most one x-amz-checksum header");
    }
    return found.stream().findFirst();
  }

  public String type() {
    return value.contains("-") ? COMPOSITE : FULL_OBJECT;
  }

  public Map<String, String> headers() {
    return Map.of(algorithm.header(), value, TYPE, type());
  }

  public void addTo(XmlWriter xml) {
    xml.add(algorithm.element(), value);
  }

  /** Checks what the client has declared, which may leave out the number of parts. */
  public void verify(Checksum declared) {
    if (algorithm != declared.algorithm || !(value + "-").startsWith(declared.value + "-")) {
      throw S3Error.BAD_DIGEST.because(
          "the %s of the data is %s, not %s".formatted(algorithm, value, declared.value));
    }
  }
}
