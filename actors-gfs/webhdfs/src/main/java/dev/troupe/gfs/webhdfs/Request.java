package dev.troupe.gfs.webhdfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a client asks for. Whatever is wrong with it throws a {@link RemoteException}.
 *
 * @param path absolute, without a slash at its end
 * @param parameters by their names in lower case; the empty ones are left out, as HDFS does
 */
record Request(Op op, String path, SortedMap<String, String> parameters) {

  static final String PREFIX = "/webhdfs/v1";
  static final String USER = "user.name";

  private static final Pattern ORIGIN = Pattern.compile("(?i)^https?://[^/?]*");
  private static final Pattern SLASHES = Pattern.compile("//+");
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._@$-]{0,63}");
  private static final int MAX_PERMISSION = Integer.parseInt("1777", 8);

  /** From the method and the target of the request line. */
  static Request parse(String method, String target) {
    String[] halves = ORIGIN.matcher(target).replaceFirst("").split("\\?", 2);
    if (!halves[0].equals(PREFIX) && !halves[0].startsWith(PREFIX + "/")) {
      throw Kind.NOT_FOUND.because("this is WebHDFS, whose paths begin with " + PREFIX);
    }
    String given = halves[0].substring(PREFIX.length());
    // As in HDFS, only a read may have doubled slashes: they often stand for an empty variable.
    String path = decode(method.equals("GET") ? SLASHES.matcher(given).replaceAll("/") : given);
    SortedMap<String, String> parameters = new TreeMap<>();
    for (String pair : (halves.length == 1 ? "" : halves[1].replace('+', ' ')).split("&", -1)) {
      String[] sides = pair.split("=", 2);
      if (sides.length == 2 && !sides[1].isEmpty()) {
        parameters.putIfAbsent(decode(sides[0]).toLowerCase(Locale.ROOT), decode(sides[1]));
      }
    }
    String op = parameters.remove("op");
    if (op == null) {
      throw RemoteException.badParameter("op", "it is missing");
    }
    return new Request(Op.of(method, op), checked(path.isEmpty() ? "/" : path), parameters);
  }

  /** Unlike URLDecoder it refuses bad UTF-8, with which two names would mean one file. */
  private static String decode(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    ByteBuffer decoded = ByteBuffer.allocate(bytes.length);
    int at = 0;
    while (at < bytes.length) {
      if (bytes[at] != '%') {
        decoded.put(bytes[at++]);
      } else if (at + 2 < bytes.length
          && HexFormat.isHexDigit(bytes[at + 1])
          && HexFormat.isHexDigit(bytes[at + 2])) {
        decoded.put((byte) HexFormat.fromHexDigits(new String(bytes, at + 1, 2, UTF_8)));
        at += 3;
      } else {
        throw Kind.BAD_ARGUMENT.because("the URL has a % without two hexadecimal digits");
      }
    }
    try {
      return UTF_8.newDecoder().decode(decoded.flip()).toString();
    } catch (CharacterCodingException e) {
      throw Kind.BAD_ARGUMENT.because("the URL is not UTF-8");
    }
  }

  /** The master checks the lengths and the characters. */
  static String checked(String path) {
    if (path.equals("/")) {
      return path;
    }
    String bare = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    if (!bare.startsWith("/")
        || !Stream.of(bare.substring(1).split("/", -1)).allMatch(Request::isPart)) {
      throw Kind.BAD_ARGUMENT.because("a path is absolute, without empty parts, . or ..: " + path);
    }
    return bare;
  }

  static boolean isPart(String name) {
    return !name.isEmpty() && !name.equals(".") && !name.equals("..") && !name.contains("/");
  }

  /** The inverse of {@link #parse}. */
  String target() {
    StringBuilder target = new StringBuilder(PREFIX).append(encode(path).replace("%2F", "/"));
    target.append("?op=").append(op);
    parameters.forEach(
        (name, value) -> target.append('&').append(encode(name)).append('=').append(encode(value)));
    return target.toString();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  Request with(String name, Object value) {
    SortedMap<String, String> changed = new TreeMap<>(parameters);
    changed.put(name, value.toString());
    return new Request(op, path, changed);
  }

  Request without(String name) {
    SortedMap<String, String> changed = new TreeMap<>(parameters);
    changed.remove(name);
    return new Request(op, path, changed);
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  String required(String name) {
    return text(name).orElseThrow(() -> RemoteException.badParameter(name, "it is missing"));
  }

  /** Of a user or a group. */
  Optional<String> name(String name) {
    Optional<String> value = text(name);
    if (value.isPresent() && !NAME.matcher(value.get()).matches()) {
      throw RemoteException.badParameter(name, "a name has up to 64 letters, digits and ._@$-");
    }
    return value;
  }

  /** Anybody may claim any name, so anybody may also act for another. */
  Optional<String> user() {
    return name("doas").or(() -> name(USER));
  }

  boolean flag(String name, boolean otherwise) {
    String value = text(name).orElse(Boolean.toString(otherwise));
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw RemoteException.badParameter(name, "it is true or false, not " + value);
    }
    return Boolean.parseBoolean(value);
  }

  /** Words with commas between them, in upper case. */
  List<String> options(String name, String... known) {
    List<String> given =
        text(name).stream()
            .flatMap(all -> Stream.of(all.toUpperCase(Locale.ROOT).split(",", -1)))
            .toList();
    if (!List.of(known).containsAll(given)) {
      throw RemoteException.badParameter(name, "GFS knows " + String.join(", ", known));
    }
    return given;
  }

  Optional<Long> number(String name, long min, long max) {
    return number(name, min, max, 10);
  }

  private Optional<Long> number(String name, long min, long max, int radix) {
    // The protocol writes "null" for a number that is not given.
    Optional<String> text = text(name).filter(value -> !value.equals("null"));
    try {
      Optional<Long> number = text.map(value -> Long.parseLong(value, radix));
      if (number.stream().allMatch(value -> value >= min && value <= max)) {
        return number;
      }
    } catch (NumberFormatException e) {
      // The same answer as for one out of bounds.
    }
    throw RemoteException.badParameter(
        name,
        "it is a number from %s to %s, not %s"
            .formatted(Long.toString(min, radix), Long.toString(max, radix), text.orElseThrow()));
  }

  long offset() {
    return number("offset", 0, Long.MAX_VALUE).orElse(0L);
  }

  /** The end of the range that offset and length name, within a file. */
  long end(long fileLength) {
    long length = number("length", 0, Long.MAX_VALUE).orElse(Long.MAX_VALUE);
    return offset() + Math.min(length, fileLength - offset());
  }

  Optional<Integer> permission() {
    return number("permission", 0, MAX_PERMISSION, 8).map(Long::intValue);
  }

  Optional<Integer> replication() {
    return number("replication", 1, GfsSettings.MOST_REPLICAS).map(Long::intValue);
  }
}
