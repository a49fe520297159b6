package dev.troupe.testkit.sim;

import org.apache.pekko.annotation.InternalApi;

/** A copy of a node's durable events and snapshots, without its files. */
@InternalApi
public final class JournalCopy {
  private final SimNode node;
  private final StoredEvents events = new StoredEvents();
  private final StoredSnapshots snapshots = new StoredSnapshots();

  /** Copies what the node has now. */
  public JournalCopy(SimNode node) {
    this.node = node;
    node.disk().events().copyTo(events);
    node.disk().snapshots().copyTo(snapshots);
  }

  /** Crashes the node, and returns its journal to the copy. */
  public void restore() {
    node.crash();
    node.disk().loseAll();
    events.copyTo(node.disk().events());
    snapshots.copyTo(node.disk().snapshots());
  }
}
