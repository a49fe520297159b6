package dev.troupe.zookeeper.recipe;

import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Test;

/** Two rounds are inside one barrier at once, and neither waits for the other. */
class DoubleBarrierRoundsTest extends RecipeStage {
  /** Behind {@code Enter} and the answer about {@code ready} comes the one with the own znode. */
  private static final int REGISTERED = 3;

  /** Below the probes' limit, so that a wait for the wrong round shows as its failure. */
  private static final Duration TIMEOUT = LIMIT.dividedBy(3);

  private record Participant(
      ActorRef<DoubleBarrier.Command> actor, TestProbe<DoubleBarrier.Reply> replies) {}

  private static Behavior<DoubleBarrier.Command> barrier(String path) {
    return DoubleBarrier.create(client, path, 2);
  }

  private static Participant entering(Behavior<DoubleBarrier.Command> barrier) {
    Participant one = new Participant(actors.spawn(barrier), probe());
    one.actor().tell(new DoubleBarrier.Enter(LIMIT, one.replies().ref()));
    return one;
  }

  private static List<Participant> round(String path) {
    List<Participant> both = List.of(entering(barrier(path)), entering(barrier(path)));
    both.forEach(one -> one.replies().expectMessage(new DoubleBarrier.Entered()));
    return both;
  }

  private static void leaving(Participant one) {
    one.actor().tell(new DoubleBarrier.Leave(TIMEOUT, one.replies().ref()));
  }

  /** The first to go waits for its partner, and for nobody else. */
  private static void leave(Participant first, Participant partner) {
    leaving(first);
    first.replies().expectNoMessage(SHORT);
    leaving(partner);
    first.replies().expectMessage(new DoubleBarrier.Left());
    partner.replies().expectMessage(new DoubleBarrier.Left());
  }

  @Test
  void whoLearnsLateOfItsRoundDoesNotWaitForTheNextOne() {
    CompletableFuture<Void> overtaken = new CompletableFuture<>();
    Participant slow = entering(before(REGISTERED, overtaken::join, barrier("/overtaken")));
    Participant partner;
    try {
      Await.until(() -> Sequential.inOrder(children("/overtaken")).size() == 1);
      partner = entering(barrier("/overtaken"));
      partner.replies().expectMessage(new DoubleBarrier.Entered());
      round("/overtaken");
    } finally {
      overtaken.complete(null);
    }
    slow.replies().expectMessage(new DoubleBarrier.Entered());
    leave(slow, partner);
  }

  @Test
  void aRoundDoesNotWaitForTheOneBeforeIt() {
    List<Participant> earlier = round("/side-by-side");
    List<Participant> later = round("/side-by-side");
    leave(later.get(0), later.get(1));
    leave(earlier.get(1), earlier.get(0));
  }
}
