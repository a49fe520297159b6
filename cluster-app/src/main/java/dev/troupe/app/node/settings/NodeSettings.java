package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import dev.troupe.raft.transport.MemberAddresses;
import dev.troupe.shards.StoreNode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A node's settings, the section {@code troupe.node}; {@code reference.conf} documents each key.
 *
 * @param name this node
 * @param data its folder, absolute
 * @param bindHost where the Redis and the cluster port listen
 * @param ports where the node listens; without those that it is to choose itself
 * @param members all nodes by name
 * @param joins this node waits to be added to the store's group
 * @param passwordFile holds the password of the Redis port
 * @param tls files for mutual TLS between nodes
 * @param log bounds of the log
 * @param restartLeast first wait before a downed node starts again
 * @param restartGreatest longest such wait
 * @param stopLimit for an orderly end
 * @param statusLimit for the groups' members to tell how they stand
 * @param votes false for a node that joins by seeds: it has no member in any Raft group, and {@code
 *     members} has only itself
 */
public record NodeSettings(
    String name,
    Path data,
    String bindHost,
    SortedMap<DeclaredPort, Integer> ports,
    SortedMap<String, Member> members,
    boolean joins,
    Optional<Path> passwordFile,
    Optional<TlsFiles> tls,
    LogBounds log,
    Duration restartLeast,
    Duration restartGreatest,
    Duration stopLimit,
    Duration statusLimit,
    boolean votes) {

  /** The name of every node's ActorSystem; part of the members' addresses. */
  public static final String SYSTEM = "troupe";

  /** Where all these settings are. */
  public static final String SECTION = SettingsReader.SECTION;

  /** How many nodes {@code members} may list. Nodes without a vote do not count. */
  public static final int MAX_MEMBERS = 9;

  /**
   * What the log keeps.
   *
   * @param files how many files, the open one included
   * @param fileBytes size at which the next is begun
   */
  public record LogBounds(int files, long fileBytes) {}

  /** Keeps the members in the order of their names. */
  public NodeSettings {
    ports = Collections.unmodifiableSortedMap(new TreeMap<>(ports));
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** The number of a port that this node has. */
  public int port(DeclaredPort port) {
    return ports.get(port);
  }

  /** The same with a port that the node has chosen itself. */
  public NodeSettings with(DeclaredPort port, int number) {
    SortedMap<DeclaredPort, Integer> all = new TreeMap<>(ports);
    all.put(port, number);
    return new NodeSettings(
        name,
        data,
        bindHost,
        all,
        members,
        joins,
        passwordFile,
        tls,
        log,
        restartLeast,
        restartGreatest,
        stopLimit,
        statusLimit,
        votes);
  }

  /**
   * Reads and checks the settings.
   *
   * @param config the node's file over the defaults
   * @throws BadSetting naming the key
   */
  public static NodeSettings of(Config config) {
    SettingsReader in = new SettingsReader(config);
    String name = in.text("name", "[A-Za-z0-9_-]{1,32}", "1 to 32 letters, digits, '-', '_'");
    SortedMap<DeclaredPort, Integer> ports = in.ports();
    int cluster = in.port("ports.cluster");
    int redis = in.port("ports.redis");
    Seeds seeds = Seeds.read(in);
    SortedMap<String, Member> members =
        seeds.isEmpty()
            ? new MembersReader(in).members(redis, cluster)
            : new TreeMap<>(Map.of(name, new MembersReader(in).alone(name, seeds, redis, cluster)));
    Member self = members.get(name);
    in.require(self != null, "members", "does not list this node, '" + name + "'");
    in.require(
        self.clusterPort() == cluster,
        "members." + name + ".cluster-port",
        "differs from ports.cluster, " + cluster);
    String host = in.optionalText("host").orElse(self.host());
    NodeSettings settings =
        new NodeSettings(
            name,
            in.requiredPath("data"),
            host,
            ports,
            members,
            in.bool("joins"),
            in.optionalFile("redis-password-file"),
            in.tls(),
            new LogBounds(in.integer("log.files", 2, 100), in.bytes("log.file-size", 64 << 10)),
            in.duration("restart-wait.least", Duration.ofMillis(1)),
            in.duration("restart-wait.greatest", Duration.ofMillis(1)),
            in.duration("stop-limit", Duration.ofMillis(100)),
            in.duration("status-limit", Duration.ofMillis(10)),
            seeds.isEmpty());
    in.require(
        settings.restartLeast.compareTo(settings.restartGreatest) <= 0,
        "restart-wait.least",
        "is greater than restart-wait.greatest");
    settings.demandProtectionBeyondLoopback(in.clients().loginRequired());
    return settings;
  }

  /** Safe by default: what leaves this machine is encrypted or at least has a password. */
  private void demandProtectionBeyondLoopback(boolean loginRequired) {
    List<Map.Entry<String, String>> hosts =
        List.of(
            Map.entry(SECTION + (votes ? ".members." + name : "") + ".host", self().host()),
            Map.entry(SECTION + ".host", bindHost));
    for (Map.Entry<String, String> host : hosts) {
      if (isLoopback(host.getKey(), host.getValue())) {
        continue;
      }
      String where = host.getKey() + " is " + host.getValue() + ", beyond loopback: ";
      if (tls.isEmpty()) {
        throw new BadSetting(
            SECTION + ".tls.certificate",
            where + "the cluster port demands mutual TLS (tls.certificate, tls.key, tls.ca)");
      }
      if (passwordFile.isEmpty() && !loginRequired && (votes || roles().contains(StoreNode.ROLE))) {
        throw new BadSetting(
            SECTION + ".redis-password-file", where + "the Redis port demands a password");
      }
    }
  }

  private static boolean isLoopback(String key, String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      throw new BadSetting(key, "unknown host '" + host + "'");
    }
  }

  /**
   * Where an optional client port listens: it leaves loopback only if its clients must
   * authenticate.
   */
  public String clientHost(boolean authenticates) {
    return authenticates || isLoopback(SECTION + ".host", bindHost) ? bindHost : Place.LOOPBACK;
  }

  /** Port of the Redis protocol. */
  public int redisPort() {
    return port(DeclaredPort.REDIS);
  }

  /** Port of status and health. */
  public int httpPort() {
    return port(DeclaredPort.HTTP);
  }

  /** Port of Pekko's remoting. */
  public int clusterPort() {
    return port(DeclaredPort.CLUSTER);
  }

  /** The services that this node plays. */
  public SortedSet<String> roles() {
    return self().roles();
  }

  /**
   * The node that has what a service has only once, such as a master.
   *
   * @param role of the service; some node must have it
   * @param key of a setting that names the node, or is {@code auto}: see {@link AutoHome}
   * @return on a node without a vote "", as it never has one
   */
  public String home(String role, Config config, String key) {
    if (!votes) {
      return "";
    }
    List<String> nodes =
        members.values().stream()
            .filter(member -> member.roles().contains(role))
            .map(Member::name)
            .toList();
    String chosen = config.getString(key);
    if (chosen.equals("auto")) {
      return AutoHome.choose(this, role, nodes);
    }
    if (!nodes.contains(chosen)) {
      throw new ConfigException.BadValue(
          config.getValue(key).origin(),
          key,
          "must be auto or one of "
              + nodes
              + ", which have the role "
              + role
              + ", but is "
              + chosen);
    }
    return chosen;
  }

  /** The same at a service's start: the node's folder keeps the choice, and refuses another. */
  public String keepHome(String role, Config config, String key) {
    String home = home(role, config, key);
    if (votes) {
      AutoHome.store(this, role, home);
    }
    return home;
  }

  /** Where this node looks for the members that the store's log names. */
  public MemberAddresses addresses() {
    Map<String, String> listed = new TreeMap<>();
    members.forEach((node, member) -> listed.put(node, member.address()));
    return new MemberAddresses(name, listed, joins);
  }

  /** This node among the members. */
  public Member self() {
    return members.get(name);
  }
}
