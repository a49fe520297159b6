package dev.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import dev.troupe.app.ops.DeclaredPort;
import dev.troupe.app.ops.ServiceSpecs;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.PemFiles;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/** Reads keys below {@code troupe.node}; every complaint names the whole key. */
@InternalApi
public final class SettingsReader {

  private static final Set<String> MEMBER_KEYS =
      Set.of("host", "cluster-port", "redis-port", "roles");

  private static final Set<String> ANY_HOST = Set.of("0.0.0.0", "::");

  /** Pekko kills an actor that asks for a timer of more than 248 days; a longer wait is cut. */
  static final Duration LONGEST_WAIT = Duration.ofDays(24);

  private final Config section;
  private final Config whole;

  public SettingsReader(Config config) {
    this.whole = config;
    try {
      this.section = config.getConfig(NodeSettings.SECTION);
    } catch (ConfigException e) {
      throw new BadSetting(NodeSettings.SECTION, e.getMessage());
    }
  }

  public void require(boolean holds, String key, String problem) {
    if (!holds) {
      throw new BadSetting(NodeSettings.SECTION + "." + key, problem);
    }
  }

  /** The value, or a complaint if it has another type. */
  private <T> T value(String key, Function<String, T> get) {
    try {
      return get.apply(key);
    } catch (ConfigException e) {
      throw new BadSetting(NodeSettings.SECTION + "." + key, e.getMessage());
    }
  }

  String text(String key, String pattern, String rule) {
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

  /** The only member that a node without a vote knows from its file: itself. */
  Member alone(String name, Seeds seeds, int redisPort, int clusterPort) {
    require(
        value("members", section::getObject).isEmpty(),
        "members",
        "is for voters; a node with seeds has no vote, and lists no members");
    require(!bool("joins"), "joins", "is for voters; a node with seeds joins by itself");
    String key = optionalText("announced-host").isPresent() ? "announced-host" : "host";
    String host =
        optionalText(key)
            .filter(given -> !ANY_HOST.contains(given))
            .orElseGet(() -> seeds.ownHost(tls().isPresent()));
    require(Member.isHost(host), key, Member.HOSTS + ", not '" + host + "'");
    return new Member(name, host, clusterPort, redisPort, rolesWithoutVote());
  }

  /** A service with its own group needs a member on its node. */
  private SortedSet<String> rolesWithoutVote() {
    SortedSet<String> roles = roles("roles");
    List<String> usual =
        ConfigFactory.defaultReference().getStringList(NodeSettings.SECTION + ".roles");
    boolean isDefault = roles.equals(new TreeSet<>(usual));
    for (String role : ServiceSpecs.withOwnGroup()) {
      require(
          !roles.remove(role) || isDefault,
          "roles",
          "must not have %s on a node with seeds, as its port needs a vote: give its clients the voters' ports"
              .formatted(role));
    }
    return withAdded(roles);
  }

  private SortedSet<String> withAdded(SortedSet<String> roles) {
    List<String> with = texts("with");
    AllServices.refusal(roles, with).ifPresent(problem -> require(false, "with", problem));
    roles.addAll(with);
    return roles;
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
  public int unused(String key, int port, NodeSettings node) {
    require(
        port <= 65_535 && !node.allPorts().containsValue(port),
        key,
        "must be a port that the node does not use otherwise, not " + port);
    return port;
  }

  long bytes(String key, long least) {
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

  Path requiredPath(String key) {
    return optionalPath(key)
        .orElseThrow(() -> new BadSetting(NodeSettings.SECTION + "." + key, "is required"));
  }

  private Optional<Path> optionalPath(String key) {
    try {
      return optionalText(key).map(text -> Path.of(text).toAbsolutePath().normalize());
    } catch (InvalidPathException e) {
      throw new BadSetting(NodeSettings.SECTION + "." + key, e.getMessage());
    }
  }

  Optional<Path> optionalFile(String key) {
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
  PortAccess clients() {
    try {
      return PortAccess.of(whole, PortAccess.DEFAULTS);
    } catch (ConfigException e) {
      throw new BadSetting(e.getMessage());
    }
  }

  /** What the Redis port shows: files of its own, those of all client ports, or the node's. */
  Optional<PemFiles> redisTls() {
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
        files.isPresent() || !bool("redis-tls.required"),
        "redis-tls.required",
        "needs a certificate: redis-tls.certificate, or the node's own, tls.certificate");
    return files;
  }

  /** Where this node listens; a port that moves is there only if a number is given. */
  SortedMap<DeclaredPort, Integer> ports() {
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

  SortedSet<String> roles(String key) {
    SortedSet<String> roles = new TreeSet<>(value(key, section::getStringList));
    String names = String.join(", ", AllServices.names());
    require(!roles.isEmpty(), key, "must name one of " + names);
    for (String role : roles) {
      require(
          AllServices.names().contains(role),
          key,
          "must have only roles among " + names + ", not " + role);
    }
    AllServices.lacking(roles).ifPresent(problem -> require(false, key, problem));
    return roles;
  }

  SortedMap<String, Member> members(int redisPort, int clusterPort) {
    require(
        optionalText("announced-host").isEmpty(),
        "announced-host",
        "is only for a node with seeds");
    ConfigObject all = value("members", section::getObject);
    require(
        !all.isEmpty() && all.size() <= NodeSettings.MAX_MEMBERS,
        "members",
        "must list 1 to " + NodeSettings.MAX_MEMBERS + " nodes, not " + all.size());
    SortedSet<String> roles = withAdded(roles("roles"));
    SortedMap<String, Member> members = new TreeMap<>();
    for (String name : all.keySet()) {
      members.put(name, member(name, redisPort, clusterPort, roles));
    }
    return members;
  }

  private Member member(String name, int redisPort, int clusterPort, SortedSet<String> roles) {
    String key = "members." + ConfigUtil.quoteString(name);
    require(
        name.matches("[A-Za-z0-9_-]{1,32}"),
        key,
        "is not a node's name, which has 1 to 32 letters, digits, _ and -");
    for (String inside : value(key, section::getObject).keySet()) {
      require(
          MEMBER_KEYS.contains(inside),
          "members." + name + "." + inside,
          "is no such key; troupe-template.conf lists the keys of a member");
    }
    Config member = value(key, section::getConfig);
    String plain = "members." + name;
    String host = optionalText(plain + ".host").orElse("");
    require(!host.isEmpty(), plain + ".host", "is required");
    require(Member.isHost(host), plain + ".host", Member.HOSTS + ", not '" + host + "'");
    return new Member(
        name,
        host,
        member.hasPath("cluster-port") ? port(plain + ".cluster-port") : clusterPort,
        member.hasPath("redis-port") ? port(plain + ".redis-port") : redisPort,
        member.hasPath("roles") ? roles(plain + ".roles") : roles);
  }
}
