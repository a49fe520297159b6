package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.PemFiles;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads keys below {@code troupe.node}; every complaint names the whole key. */
public final class SettingsReader {

  /** The path of a node's settings. */
  public static final String SECTION = "troupe.node";

  /** Pekko kills an actor that asks for a timer of more than 248 days; a longer wait is cut. */
  public static final Duration LONGEST_WAIT = Duration.ofDays(24);

  private final Config section;
  private final Config whole;

  public SettingsReader(Config config) {
    this.whole = config;
    try {
      this.section = config.getConfig(SECTION);
    } catch (ConfigException e) {
      throw new BadSetting(SECTION, e.getMessage());
    }
  }

  public void require(boolean holds, String key, String problem) {
    if (!holds) {
      throw new BadSetting(SECTION + "." + key, problem);
    }
  }

  /** The value, or a complaint if it has another type. */
  private <T> T value(String key, Function<String, T> get) {
    try {
      return get.apply(key);
    } catch (ConfigException e) {
      throw new BadSetting(SECTION + "." + key, e.getMessage());
    }
  }

  public String text(String key, String pattern, String rule) {
    String text = value(key, section::getString);
    require(!text.isEmpty(), key, "is required");
    require(text.matches(pattern), key, "must be " + rule + ", not '" + text + "'");
    return text;
  }

  public Optional<String> optionalText(String key) {
    return Optional.of(value(key, section::getString)).filter(text -> !text.isEmpty());
  }

  public List<String> texts(String key) {
    return value(key, section::getStringList);
  }

  public ConfigObject object(String key) {
    return value(key, section::getObject);
  }

  public int integer(String key, int least, int greatest) {
    int number = value(key, section::getInt);
    require(
        number >= least && number <= greatest,
        key,
        "must be " + least + " to " + greatest + ", not " + number);
    return number;
  }

  public boolean bool(String key) {
    return value(key, section::getBoolean);
  }

  public int port(String key) {
    return integer(key, 1, 65_535);
  }

  /** Returns the number of a further port, unless the node uses it already. */
  public int unused(String key, int port, Map<DeclaredPort, Integer> used) {
    require(
        port <= 65_535 && !used.containsValue(port),
        key,
        "must be a port that the node does not use otherwise, not " + port);
    return port;
  }

  public long bytes(String key, long least) {
    long bytes = value(key, section::getBytes);
    require(bytes >= least, key, "must be at least " + least + " bytes, not " + bytes);
    return bytes;
  }

  public Duration duration(String key, Duration least) {
    Duration duration = value(key, section::getDuration);
    require(
        duration.compareTo(least) >= 0,
        key,
        "must be at least " + least.toMillis() + " ms, not " + duration.toMillis() + " ms");
    return duration.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : duration;
  }

  public Path requiredPath(String key) {
    return optionalPath(key).orElseThrow(() -> new BadSetting(SECTION + "." + key, "is required"));
  }

  private Optional<Path> optionalPath(String key) {
    try {
      return optionalText(key).map(text -> Path.of(text).toAbsolutePath().normalize());
    } catch (InvalidPathException e) {
      throw new BadSetting(SECTION + "." + key, e.getMessage());
    }
  }

  public Optional<Path> optionalFile(String key) {
    Optional<Path> file = optionalPath(key);
    file.ifPresent(path -> require(Files.isReadable(path), key, "cannot read " + path));
    return file;
  }

  public Optional<TlsFiles> tls() {
    Optional<Path> certificate = optionalFile("tls.certificate");
    Optional<Path> key = optionalFile("tls.key");
    Optional<Path> ca = optionalFile("tls.ca");
    if (certificate.isEmpty() && key.isEmpty() && ca.isEmpty()) {
      return Optional.empty();
    }
    require(certificate.isPresent(), "tls.certificate", "is required with the other files of tls");
    require(key.isPresent(), "tls.key", "is required with the other files of tls");
    require(ca.isPresent(), "tls.ca", "is required with the other files of tls");
    return Optional.of(new TlsFiles(certificate.get(), key.get(), ca.get()));
  }

  /** The defaults of all client ports. */
  public PortAccess clients() {
    try {
      return PortAccess.of(whole, PortAccess.DEFAULTS);
    } catch (ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
  }

  /** What the Redis port shows: files of its own, those of all client ports, or the node's. */
  public Optional<PemFiles> redisTls() {
    Optional<Path> certificate = optionalFile("redis-tls.certificate");
    Optional<Path> key = optionalFile("redis-tls.key");
    require(
        certificate.isPresent() || key.isEmpty(), "redis-tls.certificate", "is required with key");
    require(
        key.isPresent() || certificate.isEmpty(), "redis-tls.key", "is required with certificate");
    Optional<PemFiles> files =
        certificate.isPresent()
            ? Optional.of(new PemFiles(certificate.get(), key.get(), Optional.empty()))
            : clients().tls().or(() -> tls().map(TlsFiles::forClients));
    require(
        files.isPresent() || !redisTlsRequired().orElse(false),
        "redis-tls.required",
        "needs a certificate: redis-tls.certificate, or the node's own, tls.certificate");
    return files;
  }

  /** Empty for {@code auto}. */
  public Optional<Boolean> redisTlsRequired() {
    String key = "redis-tls.required";
    return value(key, section::getString).equals("auto")
        ? Optional.empty()
        : Optional.of(bool(key));
  }

  /** Where this node listens; a port that moves is there only if a number is given. */
  public SortedMap<DeclaredPort, Integer> ports() {
    SortedMap<DeclaredPort, Integer> ports = new TreeMap<>();
    for (DeclaredPort port : DeclaredPort.all()) {
      String key = "ports." + port.name();
      if (!port.moves() || !value(key, section::getString).equals("auto")) {
        ports.put(port, port(key));
      }
    }
    require(
        Set.copyOf(ports.values()).size() == ports.size(), "ports", "must differ from each other");
    return ports;
  }
}
