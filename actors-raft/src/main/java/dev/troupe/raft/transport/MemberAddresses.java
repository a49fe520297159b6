package dev.troupe.raft.transport;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where a node looks for the members of a group. The log has the last word, unless it is plainly
 * older than the node's settings: it has the node itself at another address, or the node joins and
 * the log has not named it yet. So members that have all moved find each other, and a copy of a
 * group never speaks to the original.
 */
public final class MemberAddresses {

  /** The route to a member whose address another node has taken. */
  public static final String NOWHERE = "";

  private final String self;
  private final Map<String, String> configured;
  private volatile boolean joining;

  /** The parameters are those of {@code GroupSpec}. */
  public MemberAddresses(String self, Map<String, String> members, boolean joins) {
    this.self = self;
    this.configured = Map.copyOf(members);
    this.joining = joins;
  }

  /** The addresses to use for the members that the log names now. */
  public SortedMap<String, String> resolve(SortedMap<String, String> logged) {
    if (logged.containsKey(self)) {
      joining = false;
    }
    return joining || hasMoved(logged) ? asConfigured(logged) : logged;
  }

  /** True if the log has this node at another address than its settings. */
  public boolean hasMoved(Map<String, String> logged) {
    return logged.containsKey(self) && !logged.get(self).equals(configured.get(self));
  }

  /** The same members, each at the address that the settings have for it, if they list it. */
  public SortedMap<String, String> asConfigured(SortedMap<String, String> logged) {
    SortedMap<String, String> addresses = new TreeMap<>(logged);
    addresses.replaceAll(configured::getOrDefault);
    return addresses;
  }
}
