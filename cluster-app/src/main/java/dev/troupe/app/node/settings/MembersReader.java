package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.spec.ServiceSpecs;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the nodes that a node's file names, with their roles. */
record MembersReader(SettingsReader in) {

  private static final Set<String> MEMBER_KEYS =
      Set.of("host", "cluster-port", "redis-port", "roles");
  private static final Set<String> ANY_HOST = Set.of("0.0.0.0", "::");

  /** The only member that a node without a vote knows from its file: itself. */
  Member alone(String name, Seeds seeds, int redisPort, int clusterPort) {
    in.require(
        in.object("members").isEmpty(),
        "members",
        "is for voters; a node with seeds has no vote, and lists no members");
    in.require(!in.bool("joins"), "joins", "is for voters; a node with seeds joins by itself");
    String key = in.optionalText("announced-host").isPresent() ? "announced-host" : "host";
    String host =
        in.optionalText(key)
            .filter(given -> !ANY_HOST.contains(given))
            .orElseGet(() -> seeds.ownHost(in.tls().isPresent()));
    in.require(Member.isHost(host), key, Member.HOSTS + ", not '" + host + "'");
    return new Member(name, host, clusterPort, redisPort, rolesWithoutVote());
  }

  /** A service with its own group needs a member on its node. */
  private SortedSet<String> rolesWithoutVote() {
    SortedSet<String> roles = roles("roles");
    List<String> usual =
        ConfigFactory.defaultReference().getStringList(NodeSettings.SECTION + ".roles");
    boolean isDefault = roles.equals(new TreeSet<>(usual));
    for (String role : ServiceSpecs.withOwnGroup()) {
      in.require(
          !roles.remove(role) || isDefault,
          "roles",
          "must not have %s on a node with seeds, as its port needs a vote: give its clients the voters' ports"
              .formatted(role));
    }
    return withAdded(roles);
  }

  private SortedSet<String> withAdded(SortedSet<String> roles) {
    List<String> with = in.texts("with");
    ServiceCatalog.refusal(roles, with).ifPresent(problem -> in.require(false, "with", problem));
    roles.addAll(with);
    return roles;
  }

  private SortedSet<String> roles(String key) {
    SortedSet<String> roles = new TreeSet<>(in.texts(key));
    String names = String.join(", ", ServiceCatalog.names());
    in.require(!roles.isEmpty(), key, "must name one of " + names);
    for (String role : roles) {
      in.require(
          ServiceCatalog.names().contains(role),
          key,
          "must have only roles among " + names + ", not " + role);
    }
    ServiceCatalog.lacking(roles).ifPresent(problem -> in.require(false, key, problem));
    return roles;
  }

  SortedMap<String, Member> members(int redisPort, int clusterPort) {
    in.require(
        in.optionalText("announced-host").isEmpty(),
        "announced-host",
        "is only for a node with seeds");
    ConfigObject all = in.object("members");
    in.require(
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
    in.require(
        name.matches("[A-Za-z0-9_-]{1,32}"),
        key,
        "is not a node's name, which has 1 to 32 letters, digits, _ and -");
    for (String inside : in.object(key).keySet()) {
      in.require(
          MEMBER_KEYS.contains(inside),
          "members." + name + "." + inside,
          "is no such key; troupe-template.conf lists the keys of a member");
    }
    Config member = in.object(key).toConfig();
    String plain = "members." + name;
    String host = in.optionalText(plain + ".host").orElse("");
    in.require(!host.isEmpty(), plain + ".host", "is required");
    in.require(Member.isHost(host), plain + ".host", Member.HOSTS + ", not '" + host + "'");
    return new Member(
        name,
        host,
        member.hasPath("cluster-port") ? in.port(plain + ".cluster-port") : clusterPort,
        member.hasPath("redis-port") ? in.port(plain + ".redis-port") : redisPort,
        member.hasPath("roles") ? roles(plain + ".roles") : roles);
  }
}
