package dev.troupe.shards.controller;

import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Health;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.shards.protocol.Hosting.Node;
import dev.troupe.shards.protocol.Hosting.Settled;
import dev.troupe.shards.protocol.ShardMessage.Carried;
import dev.troupe.shards.protocol.ShardMessage.Observed;
import dev.troupe.shards.protocol.ShardMessage.OfHosting;
import dev.troupe.shards.protocol.ShardMessage.Retire;
import dev.troupe.shards.protocol.ShardMessage.Spread;
import dev.troupe.shards.protocol.ShardMessage.TakeOrder;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** How the controller's record of nodes and members changes. {@link NodeChoice} gives orders. */
public final class HostingRules {
  static final int MIN_COPIES = 3;
  static final int MAX_COPIES = 9;

  private HostingRules() {}

  public static Optional<String> objection(int copies) {
    return copies < MIN_COPIES || copies > MAX_COPIES
        ? Optional.of(
            "a group has %s to %s members, not %s".formatted(MIN_COPIES, MAX_COPIES, copies))
        : Optional.empty();
  }

  /**
   * @param groups all but the first
   */
  static Hosting apply(Hosting now, OfHosting request, Collection<String> groups) {
    if (request instanceof Spread spread) {
      return now.spread()
          ? now.next(spread.copies(), now.nodes(), now.groups())
          : begin(spread, groups);
    } else if (!now.spread()) {
      return now;
    } else if (request instanceof Observed observed) {
      return observe(now, observed.nodes());
    } else if (request instanceof Retire retire) {
      SortedMap<String, Node> nodes = new TreeMap<>(now.nodes());
      nodes.computeIfPresent(retire.node(), (name, node) -> node.retiring(retire.leaves()));
      return now.next(now.copies(), nodes, now.groups());
    } else if (request instanceof TakeOrder take) {
      return take(now, take);
    }
    return carried(now, (Carried) request);
  }

  private static Hosting begin(Spread spread, Collection<String> groups) {
    SortedMap<String, Node> nodes = new TreeMap<>();
    spread
        .voters()
        .forEach((name, at) -> nodes.put(name, new Node(at, true, true, Health.DOWN, false)));
    SortedMap<String, Members> members = new TreeMap<>();
    groups.forEach(group -> members.put(group, Members.first(new TreeSet<>(nodes.keySet()))));
    return Hosting.NONE.next(spread.copies(), nodes, members);
  }

  /** A node that loses its vote retires, and one that gets it back stays. */
  public static Hosting observe(Hosting now, Map<String, Node> seen) {
    SortedMap<String, Node> nodes = new TreeMap<>(now.nodes());
    seen.forEach(
        (name, node) ->
            nodes.merge(
                name,
                node,
                (old, same) ->
                    node.retiring(old.votes() == node.votes() ? old.retiring() : old.votes())));
    nodes
        .entrySet()
        .removeIf(one -> isGone(one.getValue()) && now.groupsOn(one.getKey()).isEmpty());
    return now.next(now.copies(), nodes, now.groups());
  }

  private static boolean isGone(Node node) {
    return node.health() == Health.LOST && !node.votes();
  }

  private static Hosting take(Hosting now, TakeOrder take) {
    Members old = now.groups().get(take.group());
    if (old == null || take.term() <= old.term()) {
      return now;
    }
    return now.with(
        take.group(),
        new Members(old.order(), old.wanted(), old.possible(), take.term(), old.settled()));
  }

  /**
   * Only the latest leader that has taken an order may end one. An earlier leader does not know
   * whether its successor still works on an older order, which would bring a node back.
   */
  private static Hosting carried(Hosting now, Carried done) {
    Members old = now.groups().get(done.group());
    if (old == null || done.order() != old.order() || done.term() != old.term()) {
      return now;
    }
    Settled settled = new Settled(old.order(), old.wanted(), done.term(), done.index());
    return now.with(
        done.group(), new Members(old.order(), old.wanted(), old.wanted(), old.term(), settled));
  }
}
