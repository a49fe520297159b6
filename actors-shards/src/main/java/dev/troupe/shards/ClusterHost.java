package dev.troupe.shards;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** The store on a member of an application's cluster, by {@code troupe.cluster}. */
record ClusterHost(ClusterNode node) implements StoreHost {
  private static final Duration ASK_LIMIT = Duration.ofSeconds(5);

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

  @Override
  public CompletionStage<Optional<StoreVersion>> askVersion(String address) {
    var there = StoreReport.reporterAt(node.system(), address);
    return AskPattern.ask(there, StoreReport.Ask::new, ASK_LIMIT, node.system().scheduler())
        .handle((report, silent) -> Optional.ofNullable(report).map(StoreReport::version));
  }
}
