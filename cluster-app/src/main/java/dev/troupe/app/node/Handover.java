package dev.troupe.app.node;

import org.apache.pekko.annotation.InternalApi;

/**
 * What a service says of a node that is to leave the cluster: whether the node may be switched off.
 *
 * @param words the progress, or the reason, for the operator. They change when the move advances
 */
@InternalApi
public record Handover(State state, String words) {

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

  /** Converts a library's answer. This type stays, as {@link NodeService} was released with it. */
  public static Handover of(dev.troupe.cluster.voters.Handover answer) {
    return new Handover(State.valueOf(answer.state().name()), answer.words());
  }

  public dev.troupe.cluster.voters.Handover forLibrary() {
    return new dev.troupe.cluster.voters.Handover(
        dev.troupe.cluster.voters.Handover.State.valueOf(state.name()), words);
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
