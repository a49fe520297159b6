package dev.troupe.cluster.voters;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** A system that keeps data on members, and can move it off one that leaves. */
@InternalApi
public interface DataHolder {
  /** The time within which both calls should end. */
  int LIMIT_SECONDS = 3;

  /**
   * Begins the move, or looks how far it is. The node may be dead.
   *
   * @param isAlone no other node has the system's role
   */
  CompletionStage<Handover> retire(String node, boolean isAlone);

  /** Lets the node take data again. */
  CompletionStage<?> keep(String node);
}
