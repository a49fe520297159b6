package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import java.util.List;
import java.util.SortedMap;

/** The store on a member of an application's cluster, by {@code troupe.cluster}. */
public record ClusterHost(ClusterNode node) implements StoreHost {

  @Override
  public SortedMap<String, String> firstVoters() {
    return node.settings().voters();
  }

  @Override
  public SortedMap<String, String> addresses() {
    return firstVoters();
  }

  @Override
  public boolean joins() {
    return node.settings().joins();
  }

  @Override
  public GroupClient startFirst(Raft raft, GroupSpec spec) {
    return node.groups().start(spec);
  }

  @Override
  public void onFurtherGroups(List<String> groups) {
    node.groups().setDependents(groups);
  }
}
