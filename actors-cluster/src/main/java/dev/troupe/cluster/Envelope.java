package dev.troupe.cluster;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What has waited for one member, as one message of Pekko's remoting.
 *
 * @param link drawn by the sender's {@link MemberLink}
 * @param number counted by that link, so that the receiver notices a loss
 * @param ask null unless the sender wants a receipt
 * @param beatsAt the sender's address, as its offer to take Raft's heartbeats in an envelope; null
 *     in an envelope without a {@linkplain HeldHeartbeats held} one
 */
@Growing
record Envelope(long link, long number, List<Piece> pieces, Ask ask, String beatsAt)
    implements KryoMessage, DeadLetterSuppression {

  /**
   * The bytes of a message, or some of them; the next envelope begins with the following ones.
   *
   * @param length of the whole message
   */
  record Piece(String actor, int length, int offset, byte[] bytes) implements KryoMessage {}

  /** It names its actor, as the receiver may not have heard of the sender yet. */
  record Ask(ActorRef<Receipt> replyTo, Receipt receipt) implements KryoMessage {}

  /** What the link had sent up to this position is no longer under way. */
  record Receipt(long link, long position) implements KryoMessage, DeadLetterSuppression {}
}
