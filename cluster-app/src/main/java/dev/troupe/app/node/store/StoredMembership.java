package dev.troupe.app.node.store;

import dev.troupe.app.disk.Disk;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's {@link Membership} across restarts. To a node that joins, a log without its name looks
 * the same before it is added and after it is removed; a file tells the two apart.
 */
final class StoredMembership {
  private static final Logger LOG = LoggerFactory.getLogger(StoredMembership.class);

  private final String self;
  private final Path file;
  private final boolean joins;
  private volatile Membership now;

  /** The log has named this node with its present storage, in this ActorSystem's time. */
  private boolean named;

  StoredMembership(String self, Path data, boolean joins) {
    this.self = self;
    this.file = data.resolve("store.joined");
    this.joins = joins;
    this.now = Membership.atStart(joins && !Files.exists(file));
  }

  Membership get() {
    return now;
  }

  synchronized void update(RaftStatus store) {
    named |=
        store.lastIndex() > 0 && store.configuration().isMember(self) && !store.hasUnknownStorage();
    if (!catchesUp(store)) {
      update(store.configuration());
    }
  }

  /**
   * A node that gets the log from its beginning, as on a new disk, passes configurations from
   * before it was added. That is no removal.
   */
  synchronized boolean catchesUp(RaftStatus store) {
    return !named && store.leader().isPresent() && !store.configuration().isMember(self);
  }

  synchronized void update(Configuration configuration) {
    Membership before = now;
    now = before.after(self, configuration);
    if (joins && now != before && (now == Membership.MEMBER || now == Membership.REMOVED)) {
      try {
        Disk.replace(file, "This node has been a member of the store's group.\n");
      } catch (IOException e) {
        LOG.warn("cannot write {}: after a restart this node may not know of its removal", file, e);
      }
    }
  }
}
