package dev.troupe.app.node.membership;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.users.UsersClient;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Who votes in a {@link RoleGroup}: the nodes that play a role. Of those that play the store too,
 * its log says who is in the cluster, so {@code troupe members} changes all these groups.
 */
public record RoleVoters(String group, String role) {
  public static final RoleVoters MASTERS = new RoleVoters("masters", ServiceSpecs.mastersRole());

  /** In place of a role, for a group in which all voters vote. */
  private static final String ANY_ROLE = "";

  public static final RoleVoters USERS = new RoleVoters(UsersClient.NAME, ANY_ROLE);

  public static final List<String> GROUPS =
      Stream.concat(
              Stream.of(MASTERS.group(), UsersClient.NAME), ServiceSpecs.withOwnGroup().stream())
          .toList();

  private static final Duration STORE_RECOVERY = Duration.ofMinutes(2);

  /** Whether the voters of a group of this name are kept so. */
  public static boolean keep(String group) {
    return GROUPS.contains(group);
  }

  /**
   * A node without the role notes the first voters all the same. Should it get the role later, it
   * then joins their group, and does not found a second one.
   */
  public void noteOthers(NodeSettings node, Raft raft) throws IOException {
    if (!node.roles().contains(role)
        && node.members().values().stream().anyMatch(other -> other.roles().contains(role))) {
      first(node, raft);
    }
  }

  /**
   * The first voters with their addresses; this node joins if it is none of them. They are chosen
   * at the node's first start with the group, when the store may long have other members than the
   * settings.
   */
  SortedMap<String, String> first(NodeSettings node, Raft raft) throws IOException {
    Path file = file(node);
    SortedMap<String, String> voters = new TreeMap<>();
    if (Files.exists(file)) {
      voters.putAll(VoterHandover.named(Json.MAPPER.readTree(file.toFile())));
    } else {
      List<RaftStatus> groups = raft.status(STORE_RECOVERY).toCompletableFuture().join();
      voters.putAll(
          RoleGroup.find(groups, ClusterView.STORE)
              .map(store -> founders(node, store))
              .orElseGet(() -> founders(node, Configuration.NONE)));
      try {
        if (!voters.isEmpty()) {
          Disk.replace(file, Json.MAPPER.writeValueAsString(voters) + "\n");
        }
      } catch (IOException e) { // a full disk ends no start; the next one tries again
        LoggerFactory.getLogger(RoleVoters.class).warn("cannot write {}", file, e);
      }
    }
    SortedMap<String, String> current = node.addresses().asConfigured(voters);
    if (!voters.containsKey(node.name())) { // only where to find the others
      node.members().forEach((name, member) -> current.put(name, member.address()));
      current.remove(node.name());
    }
    return current;
  }

  /** Exists once the node knows the first voters. */
  public Path file(NodeSettings node) {
    return node.data().resolve(group + ".founders");
  }

  /**
   * On a new disk the store may be replaying old members, and the settings may be old too. With the
   * voters of only one of them, this node could found a second group alone.
   */
  SortedMap<String, String> founders(NodeSettings node, RaftStatus store) {
    SortedMap<String, String> voters = founders(node, store.configuration());
    if (store.hasUnknownStorage()) {
      voters.remove(node.name()); // its settings say whether it joins
      voters.putAll(founders(node, Configuration.NONE));
    }
    return voters;
  }

  SortedMap<String, String> founders(NodeSettings node, Configuration store) {
    SortedMap<String, String> voters = new TreeMap<>(store.voters());
    for (Member member : node.members().values()) {
      boolean joins = node.joins() && member.name().equals(node.name());
      if (!role.equals(ANY_ROLE) && !member.roles().contains(role)) {
        voters.remove(member.name());
      } else if (!joins && (store.isEmpty() || !member.roles().contains(StoreNode.ROLE))) {
        voters.put(member.name(), member.address());
      }
    }
    return voters;
  }

  /**
   * The voters that this node should ask for now; empty if all is right, or another node decides.
   */
  Optional<SortedMap<String, String>> next(
      NodeSettings node,
      RaftStatus own,
      Optional<RaftStatus> store,
      Map<String, Directory.Node> seen) {
    if (!decides(own, store, name -> plays(node, seen, name, role))
        || node.addresses().hasMoved(own.configuration().members())) {
      return Optional.empty();
    }
    SortedMap<String, String> now = own.configuration().voters();
    SortedMap<String, String> wanted = new TreeMap<>(now);
    for (Member member : node.members().values()) {
      if (!member.roles().contains(StoreNode.ROLE)) {
        wanted.put(member.name(), member.address());
      }
    }
    if (store.isPresent()) {
      wanted.keySet().removeIf(name -> plays(node, seen, name, StoreNode.ROLE));
      wanted.putAll(node.addresses().resolve(store.get().configuration().voters()));
    } else {
      wanted
          .keySet()
          .removeIf(name -> !node.members().containsKey(name) && !seen.containsKey(name));
    }
    wanted.keySet().removeIf(name -> !plays(node, seen, name, role));
    wanted
        .keySet()
        .removeIf(
            name ->
                !now.containsKey(name) && !(seen.containsKey(name) && seen.get(name).reachable()));
    return wanted.isEmpty() || wanted.equals(now) ? Optional.empty() : Optional.of(wanted);
  }

  /**
   * The store's leader knows its members best; where it has no say here, this group's leader acts.
   */
  private static boolean decides(
      RaftStatus own, Optional<RaftStatus> store, Predicate<String> hasRole) {
    if (own.leader().isEmpty()
        || own.configuration().isJoint()
        || store.filter(it -> it.configuration().isJoint()).isPresent()) {
      return false;
    }
    boolean leads = own.role() == RoleName.LEADER;
    if (store.isEmpty()) {
      return leads;
    }
    Optional<String> storeLeader = store.get().leader();
    if (storeLeader.isEmpty()) { // as a node sees it that the store has just removed
      return leads && store.get().term() > 0 && !store.get().configuration().isMember(own.member());
    }
    return own.configuration().isVoter(storeLeader.get()) && hasRole.test(storeLeader.get())
        ? storeLeader.get().equals(own.member())
        : leads;
  }

  /** By what a node says of itself, else by the settings; a node that neither knows plays all. */
  public static boolean plays(
      NodeSettings node, Map<String, Directory.Node> seen, String name, String role) {
    if (role.equals(ANY_ROLE)) {
      return true;
    } else if (seen.containsKey(name)) {
      return seen.get(name).roles().contains(role);
    }
    return !node.members().containsKey(name) || node.members().get(name).roles().contains(role);
  }
}
