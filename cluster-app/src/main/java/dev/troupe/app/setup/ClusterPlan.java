package dev.troupe.app.setup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.TLS;
import org.bouncycastle.util.IPAddress;

/**
 * The operator's choices for a cluster, and the settings that follow from them.
 *
 * @param voters their hosts, by name
 * @param with the roles beside the usual ones
 * @param data the nodes' folder on their machines; "" for one beside the settings
 */
public record ClusterPlan(
    SortedMap<String, String> voters, List<String> with, int basePort, String data) {

  /** From the Redis port to the first number that no other port has: 17412. */
  private static final int ADMIN_OFFSET = 10_002;

  /** The last that a service may declare. */
  private static final int LAST_OFFSET = 10_009;

  private static final String TLS =
      """
      tls {
          certificate = ${config-folder}/cert.pem
          key = ${config-folder}/key.pem
          ca = ${config-folder}/ca.pem
        }""";

  /** Ends the command if no such cluster can run. */
  public ClusterPlan {
    require(
        !voters.isEmpty() && voters.size() <= NodeSettings.MAX_MEMBERS,
        "a cluster has 1 to "
            + NodeSettings.MAX_MEMBERS
            + " voters; `init add HOST --no-vote` adds further nodes");
    checkHosts(voters.values());
    ServiceCatalog.refusal(ServiceCatalog.usual(), with)
        .ifPresent(why -> require(false, "--with " + why));
    int max = 65_535 - LAST_OFFSET - Place.PORTS_A_NODE;
    require(
        basePort >= 1024 && basePort <= max,
        "--base-port must be 1024 to " + max + ", not " + basePort);
    require(data.isEmpty() || data.startsWith("/"), "--data must be an absolute path, not " + data);
  }

  static void checkHosts(Collection<String> hosts) {
    Set<String> seen = new HashSet<>();
    for (String host : hosts) {
      require(
          Member.isHost(host) && !host.matches("[0.:]+|\\[.*|.*\\."),
          "the host '" + host + "' " + Member.HOSTS);
      require(
          seen.add(host.toLowerCase(Locale.ROOT)),
          host + " has a node already; name each machine once");
      require(
          hosts.size() == 1 || !isLoopback(host),
          "other machines cannot reach "
              + host
              + "; `troupe up` runs several nodes on one machine");
    }
  }

  private static boolean isLoopback(String host) {
    return host.matches("(?i)localhost|127\\.[0-9.]+|::1");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw CommandFailure.usage(otherwise);
    }
  }

  static ClusterPlan read(Path file) {
    try {
      Config plan = ConfigFiles.parse(file).resolve();
      SortedMap<String, String> voters = new TreeMap<>();
      plan.getObject("members")
          .keySet()
          .forEach(name -> voters.put(name, plan.getString("members." + name + ".host")));
      return new ClusterPlan(
          voters, plan.getStringList("with"), plan.getInt("base-port"), plan.getString("data"));
    } catch (ConfigException e) {
      throw CommandFailure.usage(e.getMessage(), e);
    }
  }

  String text() {
    return """
        # `troupe init add` makes a node's settings from these. Delete a voter that you have removed.
        members {
        %s}
        with = %s
        base-port = %s
        data = %s
        """
        .formatted(members().indent(2), with, basePort, ConfigUtil.quoteString(data));
  }

  ClusterPlan withVoter(String name, String host) {
    SortedMap<String, String> more = new TreeMap<>(voters);
    more.put(name, host);
    return withVoters(more);
  }

  ClusterPlan withVoters(SortedMap<String, String> hosts) {
    return new ClusterPlan(hosts, with, basePort, data);
  }

  /** A node's host and cluster port. */
  public String address(String host) {
    return Member.withPort(host, place().cluster());
  }

  String voterSettings(String name, boolean joins) {

    String membership =
        "members {\n"
            + members().indent(4)
            + "  }\n  "
            + (joins ? "joins = on\n  " : "")
            + "admin-port = "
            + adminPort();
    return settings(name, voters.get(name), membership);
  }

  String nonVoterSettings(String name, String host) {
    String seeds = list(voters.values().stream().map(this::address));
    return settings(name, host, "announced-host = \"" + host + "\"\n  seeds = " + seeds);
  }

  private String settings(String name, String host, String membership) {
    // Debian resolves a machine's own name to loopback, where no other machine reaches it.
    String listens = IPAddress.isValid(host) || isLoopback(host) ? host : "0.0.0.0";
    return """
        # For `troupe node --config node.conf`. troupe-template.conf explains the keys.
        troupe.node {
          name = %s
          data = %s
          host = "%s"
          with = %s
          %s
          ports {
        %s  }
          %s
          page = on
          #monitoring.allowed-networks = ["10.0.0.0/8"]
        }

        # Clients need TLS and a user. The seed has the hashes of the first administrator's secret.
        troupe.clients {
          host = ${troupe.node.host}
          certificate = ${troupe.node.tls.certificate}
          key = ${troupe.node.tls.key}
          login-required = on
        }
        troupe.users.seed-file = ${config-folder}/users.seed
        """
        .formatted(
            name,
            data.isEmpty() ? "${config-folder}/data" : ConfigUtil.quoteString(data),
            listens,
            with,
            membership,
            ports().indent(4),
            TLS);
  }

  String adminSettings() {
    return """
        # For `troupe COMMAND --config THIS_FOLDER` on any machine. Whoever has the folder controls the cluster.
        troupe.admin {
          # Commands ask these voters for the others, so one that runs is enough.
          hosts = %s
          # Their troupe.node.admin-port.
          port = %s
          %s
        }
        troupe.users.user-file = ${config-folder}/admin.user
        """
        .formatted(list(voters.values().stream()), adminPort(), TLS);
  }

  private Place place() {
    return Place.of(Path.of(""), basePort, 1);
  }

  private int adminPort() {
    return place().redis() + ADMIN_OFFSET;
  }

  /** All by number, as firewalls and clients cannot follow a port that moves. */
  private String ports() {
    Set<String> roles = new HashSet<>(ServiceCatalog.usual());
    roles.addAll(with);
    return DeclaredPort.all().stream()
        .filter(port -> port.isFor(roles))
        .map(port -> port.name() + " = " + port.at(basePort, 1))
        .collect(Collectors.joining("\n"));
  }

  private String members() {
    return voters.entrySet().stream()
        .map(voter -> voter.getKey() + ".host = " + ConfigUtil.quoteString(voter.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private static String list(Stream<String> texts) {
    return texts.map(ConfigUtil::quoteString).toList().toString();
  }
}
