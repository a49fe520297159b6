package dev.troupe.shards.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * On which nodes the groups of a spread store live. The first group and the controller are not
 * listed: they stay on the voters.
 *
 * @param version rises with each change
 * @param copies the members that each group is to have; 0 while every voter has every group
 */
@Growing
public record Hosting(
    long version, int copies, SortedMap<String, Node> nodes, SortedMap<String, Members> groups)
    implements KryoMessage {

  public static final Hosting NONE = new Hosting(0, 0, new TreeMap<>(), new TreeMap<>());

  public Hosting {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
  }

  /** As the controller's leader hears a node. */
  public enum Health {
    UP,
    /** Silent for seconds: it gets no members, and keeps those that it has. */
    DOWN,
    /** Silent for {@code troupe.shards.replace-after}: its members move to other nodes. */
    LOST
  }

  /**
   * A node of the store.
   *
   * @param votes it has a member of the first group
   * @param offers its setting {@code troupe.shards.holds-keys}
   */
  @Growing
  public record Node(String address, boolean votes, boolean offers, Health health, boolean retiring)
      implements KryoMessage {

    public boolean stays() {
      return offers && !retiring;
    }

    public boolean takesMembers() {
      return stays() && health == Health.UP;
    }

    public Node retiring(boolean leaves) {
      return new Node(address, votes, offers, health, leaves);
    }
  }

  /**
   * The controller's latest order to a group, and how far the group has followed.
   *
   * @param order counts the orders
   * @param wanted the voters that it names
   * @param possible the settled voters and all that any order has named since. No other node is
   *     needed by the group
   * @param term the highest in which a leader of the group has taken an order
   */
  @Growing
  public record Members(
      long order, SortedSet<String> wanted, SortedSet<String> possible, long term, Settled settled)
      implements KryoMessage {

    /** The first order, for a group that has these voters or is founded with them. */
    public static Members first(SortedSet<String> voters) {
      return new Members(1, voters, voters, 0, new Settled(0, voters, 0, 0));
    }

    public boolean moves() {
      return settled.order() < order;
    }

    public Members ordered(SortedSet<String> voters) {
      SortedSet<String> named = new TreeSet<>(possible);
      named.addAll(voters);
      return new Members(order + 1, voters, named, term, settled);
    }
  }

  /** The last order that a group has carried out, with its leader's term and commit index then. */
  @Growing
  public record Settled(long order, SortedSet<String> voters, long term, long index)
      implements KryoMessage {}

  public boolean spread() {
    return copies > 0;
  }

  /** The groups that may still need this node. */
  public List<String> groupsOn(String node) {
    return groups.keySet().stream()
        .filter(group -> groups.get(group).possible().contains(node))
        .toList();
  }

  /** The groups that have not carried out their latest order. */
  public List<String> moving() {
    return groups.keySet().stream().filter(group -> groups.get(group).moves()).toList();
  }

  /** The voters that a group is to have, with their addresses. */
  public Map<String, String> wanted(String group) {
    Map<String, String> voters = new TreeMap<>();
    groups.get(group).wanted().forEach(name -> voters.put(name, nodes.get(name).address()));
    return voters;
  }

  /** This one if nothing differs, else the next version. */
  public Hosting next(
      int newCopies, SortedMap<String, Node> newNodes, SortedMap<String, Members> all) {
    return newCopies == copies && newNodes.equals(nodes) && all.equals(groups)
        ? this
        : new Hosting(version + 1, newCopies, newNodes, all);
  }

  public Hosting with(String group, Members members) {
    SortedMap<String, Members> all = new TreeMap<>(groups);
    all.put(group, members);
    return next(copies, nodes, all);
  }
}
