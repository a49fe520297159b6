package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.annotation.InternalApi;

/**
 * Carries messages between processes. As in any network a message may be lost, late or doubled, and
 * the sender is not told: who needs an answer asks again.
 *
 * <p>No order is promised, and no protocol's safety may rest on one. For speed one may count on
 * this much: messages to one process keep their order while they take the same path and no
 * connection breaks. Between the members of a cluster {@link Bulk} has a path of its own, and all
 * other messages change theirs when the sender learns that the receiver is a member.
 *
 * <p>Safe for all threads; never blocks.
 */
public interface Network {

  /**
   * Lets an actor receive what is sent to this name; the last registration holds.
   *
   * @param type what it understands; anything else that is sent to it is dropped, with a line in
   *     the log
   * @return the address that others may use, and that messages may carry
   */
  <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver);

  /** What is sent to this name from now on is dropped. */
  void unregister(String actor);

  /** Sends a message; to an actor of this very process too. */
  void send(Address to, KryoMessage message);

  /**
   * Sends a heartbeat that has no news. Between a cluster's voters it may wait for the node's next
   * beat, and share a message with the heartbeats of other systems.
   *
   * @param slack it goes at once if the beats are further apart
   */
  @InternalApi
  default void sendWithBeat(Address to, KryoMessage message, Duration slack) {
    send(to, message);
  }

  /**
   * Sends a {@link Bulk} message whose bytes are still in a file, and closes them. A data
   * connection without TLS has the operating system send them from its cache.
   *
   * @param message makes a record that is not {@code Growing}, with the array as its last component
   */
  @InternalApi
  default void sendFromFile(Address to, Function<byte[], KryoMessage> message, FileBytes bytes) {
    try (bytes) {
      send(to, message.apply(bytes.read()));
    }
  }

  /**
   * Whether so much waits to be sent that {@link Bulk} for this process would be dropped now. A
   * sender that holds back spares its client the wait for an answer that cannot come.
   */
  @InternalApi
  default boolean isCongested(Address process) {
    return false;
  }

  /**
   * Whether this is another process on this machine, as far as a data connection to it shows. A
   * tunnel or a proxy looks the same, so this is a hint.
   */
  @InternalApi
  default boolean isOnThisMachine(Address process) {
    return false;
  }
}
