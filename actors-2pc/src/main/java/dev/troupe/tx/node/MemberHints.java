package dev.troupe.tx.node;

import dev.troupe.cluster.Directory;
import dev.troupe.tx.site.Hints;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The hints of Pekko's cluster. A process that was never a member is never suspected. */
final class MemberHints implements Hints {
  private static final int MAX_GONE = 1024;

  private final Set<String> gone = new LinkedHashSet<>();
  private Map<String, Directory.Node> members = Map.of();

  synchronized void onChange(Map<String, Directory.Node> now) {
    gone.addAll(members.keySet());
    gone.removeAll(now.keySet());
    while (gone.size() > MAX_GONE) {
      gone.remove(gone.iterator().next());
    }
    members = now;
  }

  @Override
  public synchronized boolean suspects(String node) {
    Directory.Node member = members.get(node);
    return member == null ? gone.contains(node) : !member.reachable();
  }
}
