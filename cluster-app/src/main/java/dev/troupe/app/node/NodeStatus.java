package dev.troupe.app.node;

import dev.troupe.raft.RaftStatus;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How a node stands, asked at one time.
 *
 * @param groups its members of Raft groups
 * @param services what it plays, by name
 * @param ready true if it can serve its clients
 */
public record NodeStatus(
    List<RaftStatus> groups, SortedMap<String, ServiceStatus> services, boolean ready) {

  /** Keeps what it is given. */
  public NodeStatus {
    groups = List.copyOf(groups);
    services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
  }
}
