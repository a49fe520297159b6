package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.metadata.ChunkHolders;
import dev.troupe.gfs.master.metadata.Decision;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.OperatorMessage.EndRetirement;
import dev.troupe.gfs.protocol.OperatorMessage.Retire;
import java.util.regex.Pattern;

/** Decides when a chunkserver retires, and what its chunks need before they go on without it. */
public final class RetirementRules {
  private static final Pattern NODE = Pattern.compile("\\P{Cntrl}{1,255}");

  private RetirementRules() {}

  /** The node need not be known: it may be down, and have been since before this master began. */
  public static Decision begin(ChunkHolders holders, Retire ask) {
    if (!isName(ask.node())) {
      return noName(ask.id());
    }
    return holders.isRetiring(ask.node())
        ? Decision.done(ask.id())
        : Decision.done(ask.id(), new GfsEvent.RetirementBegun(ask.node()));
  }

  public static Decision end(ChunkHolders holders, EndRetirement ask) {
    if (!isName(ask.node())) {
      return noName(ask.id());
    }
    return holders.isRetiring(ask.node())
        ? Decision.done(ask.id(), new GfsEvent.RetirementEnded(ask.node()))
        : Decision.done(ask.id());
  }

  private static boolean isName(String node) {
    return node != null && NODE.matcher(node).matches();
  }

  private static Decision noName(long id) {
    return NamespaceRules.bad(id, "a node's name has 1 to 255 printable characters");
  }

  /**
   * How many staying chunkservers must have a chunk: all of them where they are too few for its
   * replicas, and never none.
   */
  static int needed(int replication, int staying) {
    return Math.max(1, Math.min(replication, staying));
  }
}
