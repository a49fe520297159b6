package dev.troupe.cluster.voters;

import dev.troupe.kryo.KryoMessage;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * A system's progress in doing without a node that is to leave the cluster.
 *
 * @param words the progress, or the reason, for the operator. They change when the move advances
 */
@InternalApi
public record Handover(State state, String words) implements KryoMessage {

  /** The service needs the node no more. */
  public static final Handover DONE = new Handover(State.DONE, "");

  /** How far the service is. */
  public enum State {
    DONE,
    /** Its data move to the nodes that stay. */
    MOVING,
    /** Nothing moves until something else has happened, such as the return of a node. */
    WAITING,
    /** It cannot let the node go, and waiting does not help. */
    REFUSED
  }

  /** Waits for an answer no longer than an operator's display should. */
  public static CompletionStage<Handover> askedOf(String whom, CompletionStage<Handover> answer) {
    return answer
        .toCompletableFuture()
        .completeOnTimeout(
            waiting(whom + " does not answer"), DataHolder.LIMIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Done if all are. */
  public static Handover firstObstacle(Stream<Handover> all) {
    return all.filter(it -> !it.equals(DONE)).findFirst().orElse(DONE);
  }

  public static Handover moving(String progress) {
    return new Handover(State.MOVING, progress);
  }

  public static Handover waiting(String why) {
    return new Handover(State.WAITING, why);
  }

  public static Handover refused(String why) {
    return new Handover(State.REFUSED, why);
  }
}
