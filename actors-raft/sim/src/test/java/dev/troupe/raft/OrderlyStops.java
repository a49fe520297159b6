package dev.troupe.raft;

import dev.troupe.raft.member.FinalSnapshot;
import dev.troupe.testkit.sim.SimNode;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorRef;

/** Does for a {@link SimulatedMember} what the coordinated shutdown does for a real one. */
public final class OrderlyStops {
  private OrderlyStops() {}

  /** Completes when the node may end. */
  public static CompletableFuture<Void> begin(SimNode node) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    node.system()
        .classicSystem()
        .actorSelection("/system/*.member")
        .tell(new FinalSnapshot.Take(() -> done.complete(null)), ActorRef.noSender());
    return done;
  }
}
