package dev.troupe.gfs.s3.wire;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * The head of a request.
 *
 * @param rawPath as the client has sent and signed it
 * @param headers by their names in lower case, with those that a presigned URL has in its query
 */
public record S3Request(
    String method,
    String rawPath,
    ObjectName name,
    SortedMap<String, String> query,
    SortedMap<String, String> headers) {

  /** Begins the names of S3's own headers. */
  public static final String AMZ = "x-amz-";

  public static final int MAX_PARTS = 10_000;

  private static final String RAW = "raw-";
  private static final Pattern ORIGIN = Pattern.compile("^https?://[^/?]*");

  /** Takes the port's raw copies of the headers that Pekko has parsed. */
  public static S3Request of(HttpRequest http) {
    Map<String, String> sent = new HashMap<>();
    Map<String, String> raw = new HashMap<>();
    for (HttpHeader header : http.getHeaders()) {
      String name = header.lowercaseName();
      if (name.startsWith(RAW)) {
        raw.merge(name.substring(RAW.length()), header.value(), S3Request::joined);
      } else {
        sent.merge(name, header.value(), S3Request::joined);
      }
    }
    sent.putAll(raw);
    return parse(http.method().value(), sent.remove("request-uri"), sent);
  }

  private static String joined(String first, String second) {
    return first + "," + second;
  }

  /** Reads the target of a request line. */
  public static S3Request parse(String method, String target, Map<String, String> sent) {
    String[] parts = ORIGIN.matcher(target).replaceFirst("").split("\\?", 2);
    SortedMap<String, String> query = parseQuery(parts.length == 2 ? parts[1] : "");
    SortedMap<String, String> headers = new TreeMap<>(sent);
    query.forEach(
        (name, value) -> {
          if (isHeader(name)) {
            headers.put(name.toLowerCase(Locale.ROOT), headerText(value));
          }
        });
    return new S3Request(method, parts[0], ObjectName.parse(parts[0]), query, headers);
  }

  private static SortedMap<String, String> parseQuery(String text) {
    SortedMap<String, String> query = new TreeMap<>();
    for (String pair : text.replace('+', ' ').split("&", -1)) {
      String[] sides = pair.split("=", 2);
      String value = sides.length == 2 ? UriText.decode(sides[1]) : "";
      if (!pair.isEmpty() && query.put(UriText.decode(sides[0]), value) != null) {
        throw S3Error.INVALID_ARGUMENT.because("the parameter " + sides[0] + " is given twice");
      }
    }
    return query;
  }

  /** Whether a parameter stands for a header. */
  static boolean isHeader(String parameter) {
    return parameter.regionMatches(true, 0, AMZ, 0, AMZ.length())
        || parameter.equals("content-type")
        || parameter.equals("content-md5");
  }

  /** Refuses a parameter's value that would break out of a header. */
  public static String headerText(String value) {
    if (value.chars().anyMatch(next -> next != '\t' && Character.isISOControl(next))) {
      throw S3Error.INVALID_ARGUMENT.because("a header's value has a control character");
    }
    return value;
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  public SortedMap<String, String> headersWith(String prefix) {
    return headers.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  public Optional<String> parameter(String name) {
    return Optional.ofNullable(query.get(name));
  }

  /** A parameter; empty if it is missing. */
  public String text(String name) {
    return query.getOrDefault(name, "");
  }

  public Optional<Integer> number(String name, int min, int max) {
    return parameter(name).map(text -> (int) number(name, text, min, max));
  }

  /** Reads a number of a parameter, a header or an element. */
  public static long number(String name, String text, long min, long max) {
    long number = text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
    if (number < min || number > max) {
      throw S3Error.INVALID_ARGUMENT.because(
          "%s must be a number from %s to %s, not %s".formatted(name, min, max, text));
    }
    return number;
  }

  public Optional<Integer> partNumber() {
    return number("partNumber", 1, MAX_PARTS);
  }

  /** HTTP would take a body without framing for an empty one. */
  public void requireBody() {
    if (header("content-length").or(() -> header("transfer-encoding")).isEmpty()) {
      throw S3Error.MISSING_CONTENT_LENGTH.because("Content-Length is missing");
    }
  }

  /** The size of a listing's page, which S3 cuts to 1,000. */
  public int pageSize(String name) {
    return Math.min(1000, number(name, 0, Integer.MAX_VALUE).orElse(Integer.MAX_VALUE));
  }

  /** How a listing is to show its keys. */
  public UnaryOperator<String> keyEncoding() {
    return switch (text("encoding-type")) {
      case "" -> UnaryOperator.identity();
      case "url" -> UriText::encodePath;
      default -> throw S3Error.INVALID_ARGUMENT.because("the only encoding-type is url");
    };
  }

  /** The object that a copy reads. */
  public Optional<ObjectName> copySource() {
    return header("x-amz-copy-source").map(S3Request::copySource);
  }

  /** Unlike in a request's path, a plus means a space. */
  private static ObjectName copySource(String header) {
    String[] parts = header.split("\\?versionId=", 2);
    Unsupported.refuseVersion(parts.length == 2 ? parts[1] : "");
    ObjectName source = ObjectName.parse(parts[0].replace('+', ' '));
    if (source.key().isEmpty()) {
      throw S3Error.INVALID_ARGUMENT.because("x-amz-copy-source has the form bucket/key");
    }
    return source;
  }
}
