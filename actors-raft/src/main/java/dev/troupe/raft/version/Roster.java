package dev.troupe.raft.version;

import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * The other nodes that matter for one node's cluster version: their names, by the addresses of
 * their ActorSystems.
 *
 * @param voters this node takes their word for the version
 * @param awaited the version rises only when all of these are ready
 */
@InternalApi
public record Roster(Role role, Map<String, String> voters, Map<String, String> awaited) {
  static final Roster NONE = new Roster(Role.FOLLOWER, Map.of(), Map.of());

  /** The node's own part. */
  public enum Role {
    /** It has no vote, or does not know the others yet. */
    FOLLOWER,
    VOTER,
    /** A voter that would found a cluster with the others, if their folders are empty. */
    FOUNDER
  }

  /** Takes addresses by name, as settings and Raft's logs have them. */
  public static Roster of(
      String self, Role role, Map<String, String> voters, Map<String, String> awaited) {
    return new Roster(role, byAddress(voters, self), byAddress(awaited, self));
  }

  private static Map<String, String> byAddress(Map<String, String> byName, String self) {
    Map<String, String> others = new TreeMap<>();
    byName.forEach((name, address) -> others.put(address, name));
    others.values().removeIf(self::equals);
    return others;
  }

  /** Adds nodes to await, by their names. */
  public Roster awaiting(String self, Map<String, String> more) {
    return and(of(self, role, Map.of(), more));
  }

  /** Adds the other's nodes. A node founds or votes only if it does so in both. */
  Roster and(Roster other) {
    return new Roster(
        role.compareTo(other.role) < 0 ? role : other.role,
        union(voters, other.voters),
        union(awaited, other.awaited));
  }

  Map<String, String> all() {
    return union(voters, awaited);
  }

  private static Map<String, String> union(Map<String, String> some, Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(some);
    all.putAll(more);
    return all;
  }
}
