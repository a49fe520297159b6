package dev.troupe.cluster;

import dev.troupe.cluster.Directory.Node;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;

/** The cluster's members as its events tell, and the nodes that they are. */
final class KnownMembers {
  private static final Set<MemberStatus> GONE = Set.of(MemberStatus.down(), MemberStatus.removed());

  private final Map<UniqueAddress, Member> members = new TreeMap<>();
  private final Set<UniqueAddress> unreachable = new HashSet<>();
  private Map<Address, List<Announcement>> listed = Map.of();

  void on(MemberEvent event) {
    Member member = event.member();
    if (GONE.contains(member.status())) {
      members.remove(member.uniqueAddress());
      unreachable.remove(member.uniqueAddress());
    } else {
      members.put(member.uniqueAddress(), member);
    }
  }

  void on(ReachabilityEvent event) {
    if (event instanceof UnreachableMember) {
      unreachable.add(event.member().uniqueAddress());
    } else {
      unreachable.remove(event.member().uniqueAddress());
    }
  }

  /** What the receptionist lists, by the address of each ActorSystem. */
  void onListing(Map<Address, List<Announcement>> all) {
    listed = all;
  }

  /**
   * The nodes by name. One that came back at another port is there twice until the cluster has
   * given up the old one: then it is the one that is alive. Of two living ones the older keeps the
   * name, and of two silent ones the younger.
   */
  SortedMap<String, Node> nodes() {
    List<Member> bestLast =
        members.values().stream()
            .sorted(
                Comparator.comparing(this::isReachable)
                    .thenComparingInt(it -> isReachable(it) ? -it.upNumber() : it.upNumber()))
            .toList();
    SortedMap<String, Node> nodes = new TreeMap<>();
    bestLast.forEach(member -> node(member).ifPresent(node -> nodes.put(node.name(), node)));
    return Collections.unmodifiableSortedMap(nodes);
  }

  /** The reachable members of which no system is known. */
  List<UniqueAddress> unannounced() {
    return members.values().stream()
        .filter(this::isReachable)
        .filter(
            member ->
                node(member).stream()
                    .flatMap(node -> node.roles().stream())
                    .allMatch(Directory.CLUSTER_NODE::equals))
        .map(Member::uniqueAddress)
        .toList();
  }

  private boolean isReachable(Member member) {
    return !unreachable.contains(member.uniqueAddress());
  }

  /** Nothing of a member that announces nothing. */
  private Optional<Node> node(Member member) {
    List<Announcement> inRoles = Announcement.inRolesOf(member);
    List<Announcement> all =
        inRoles.isEmpty() ? listed.getOrDefault(member.address(), List.of()) : inRoles;
    SortedSet<String> roles = new TreeSet<>(all.stream().map(Announcement::role).toList());
    return all.stream()
        .findFirst()
        .map(
            one ->
                new Node(
                    one.name(),
                    Collections.unmodifiableSortedSet(roles),
                    one.host(),
                    one.port(),
                    isReachable(member),
                    member.address()));
  }
}
