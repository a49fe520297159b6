package dev.troupe.shards.controller;

import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.shards.protocol.Hosting.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the nodes of the groups, as the master of GFS does for chunks (§4.3). A node's load is
 * the shards that it will have once all orders are carried out.
 *
 * <p>The controller's log holds only the causes of orders, so all releases must choose alike.
 */
public final class NodeChoice {
  private final Hosting hosting;
  private final ShardConfiguration shards;
  private final Map<String, Integer> loads = new HashMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Set<String> receiving = new HashSet<>();

  public NodeChoice(Hosting hosting, ShardConfiguration shards) {
    this.hosting = hosting;
    this.shards = shards;
    count(
        Shards.FIRST_GROUP,
        hosting.nodes().keySet().stream().filter(name -> node(name).votes()).toList());
    hosting.groups().forEach((group, members) -> count(group, members.wanted()));
    hosting.groups().values().stream().flatMap(NodeChoice::added).forEach(receiving::add);
  }

  private void count(String group, Collection<String> nodes) {
    int weight = shards.shardsOf(group);
    for (String node : nodes) {
      loads.merge(node, weight, Integer::sum);
      counts.merge(node, 1, Integer::sum);
    }
  }

  /** The load of the fullest node. */
  public int maxShards() {
    return loads.values().stream().reduce(1, Math::max);
  }

  /** The first members of a new group. */
  SortedSet<String> founders() {
    return emptiest(List.of())
        .limit(hosting.copies())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Gives each group its next order, if it needs one.
   *
   * @param balances false while shards move: the loads are not yet what they seem
   */
  Hosting plan(boolean balances) {
    NodeChoice planned = this;
    for (String group : hosting.groups().keySet()) {
      Members members = hosting.groups().get(group);
      SortedSet<String> voters = planned.voters(group, members, balances);
      if (!voters.equals(members.wanted())) {
        planned = new NodeChoice(planned.hosting.with(group, members.ordered(voters)), shards);
      }
    }
    return planned.hosting;
  }

  private SortedSet<String> voters(String group, Members members, boolean balances) {
    SortedSet<String> now = members.settled().voters();
    SortedSet<String> mended = mended(now);
    if (members.moves() && stands(members, mended)) {
      return members.wanted();
    }
    return balances && mended.equals(now) ? balanced(now, shards.shardsOf(group)) : mended;
  }

  /**
   * An order stands until it is carried out, unless a node that it adds cannot take the member.
   * After a withdrawn order that may be any node: the group may have dropped it already.
   */
  private boolean stands(Members members, SortedSet<String> mended) {
    boolean afterWithdrawal = members.order() > members.settled().order() + 1;
    return added(members).allMatch(name -> node(name).takesMembers())
        && !(afterWithdrawal && unfit(mended) < unfit(members.wanted()));
  }

  private long unfit(Collection<String> nodes) {
    return nodes.stream()
        .map(this::node)
        .filter(it -> !it.stays() || it.health() == Health.LOST)
        .count();
  }

  private static Stream<String> added(Members members) {
    return members.wanted().stream().filter(name -> !members.settled().voters().contains(name));
  }

  /** Without nodes that leave or are lost, and of the right size, as far as the nodes allow. */
  private SortedSet<String> mended(SortedSet<String> now) {
    SortedSet<String> next = new TreeSet<>(now);
    next.removeIf(name -> !node(name).stays());
    while (next.size() > hosting.copies()) {
      next.remove(worst(next));
    }
    emptiest(next).limit(hosting.copies() - next.size()).toList().forEach(name -> next.add(name));
    // A setting alone costs no copy: only an operator's removal does.
    now.stream()
        .filter(name -> !node(name).offers() && !node(name).retiring())
        .limit(hosting.copies() - next.size())
        .forEach(name -> next.add(name));
    for (String lost : next.stream().filter(name -> node(name).health() == Health.LOST).toList()) {
      Optional<String> spare = emptiest(next).findFirst();
      if (spare.isPresent()) {
        next.remove(lost);
        next.add(spare.get());
      }
    }
    // A group shrinks below its copies only for want of nodes, not because one is down just now.
    long staying =
        hosting.nodes().values().stream()
            .filter(node -> node.stays() && node.health() != Health.LOST)
            .count();
    boolean enough = next.size() >= Math.min(staying, Math.min(hosting.copies(), now.size()));
    return enough && 2 * next.stream().filter(this::isUp).count() > next.size() ? next : now;
  }

  /** A move must gain at least half of what it copies, so that nothing moves for a shard or two. */
  private SortedSet<String> balanced(SortedSet<String> now, int weight) {
    Optional<String> to = emptiest(now).filter(name -> !receiving.contains(name)).findFirst();
    if (weight == 0 || to.isEmpty() || !now.stream().allMatch(this::isUp)) {
      return now;
    }
    String from = worst(now);
    SortedSet<String> next = new TreeSet<>(now);
    if (2 * (load(from) - load(to.get())) >= 3 * weight) {
      next.remove(from);
      next.add(to.get());
    }
    return next;
  }

  private Stream<String> emptiest(Collection<String> besides) {
    return hosting.nodes().keySet().stream()
        .filter(name -> node(name).takesMembers() && !besides.contains(name))
        .sorted(byLoad());
  }

  private String worst(Collection<String> nodes) {
    Comparator<String> byHealth = Comparator.comparing(name -> node(name).health());
    return nodes.stream().max(byHealth.thenComparing(byLoad())).orElseThrow();
  }

  private Comparator<String> byLoad() {
    return Comparator.comparingInt(this::load)
        .thenComparingInt(name -> counts.getOrDefault(name, 0))
        .thenComparing(Comparator.naturalOrder());
  }

  private int load(String node) {
    return loads.getOrDefault(node, 0);
  }

  private boolean isUp(String name) {
    return node(name).health() == Health.UP;
  }

  private Node node(String name) {
    return hosting.nodes().get(name);
  }
}
