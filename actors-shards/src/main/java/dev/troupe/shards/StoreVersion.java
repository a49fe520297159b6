package dev.troupe.shards;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.version.ClusterVersion;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a member of the store can do, as nodes of 0.5 ask it.
 *
 * @param supported the latest revision of commands that it can apply; 0 if it knows no revisions
 * @param used the revision that it proposes
 * @param founding whether it takes the group for new
 * @param sharding whether it can be a member of a store of several groups
 * @param spreading whether it can be a node of a store whose groups live on only some nodes
 */
@Growing
@InternalApi
public record StoreVersion(
    int supported, int used, Optional<Boolean> founding, boolean sharding, boolean spreading)
    implements KryoMessage {

  /** The revisions of the store's commands have the numbers of the cluster versions. */
  static StoreVersion of(ClusterVersion cluster) {
    return new StoreVersion(
        KvCommand.REVISION, cluster.current(), Optional.of(!cluster.isKnown()), true, true);
  }

  /** A new node is not ready before it can serve all commands. */
  static Optional<String> problem(ClusterVersion cluster) {
    return cluster.isKnown()
        ? Optional.empty()
        : Optional.of("the other members have not told their versions yet");
  }

  /** The status of a store that is too busy to answer has no revision at all. */
  boolean isBeforeRevision5() {
    return supported > 0 && supported < 5;
  }
}
