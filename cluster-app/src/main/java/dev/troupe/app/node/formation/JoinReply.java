package dev.troupe.app.node.formation;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A voter's answer to each {@link JoinRequest}.
 *
 * @param voterId of its folder: see {@link VoterIds}
 * @param term in which it leads the store's group; 0 if it does not
 * @param voters the addresses that the node should ask from now on
 * @param inCluster the voter is a member of a Pekko cluster
 * @param counts that cluster has the ActorSystem that asked
 * @param refusal why the node must stay out, for its operator
 */
@Growing
public record JoinReply(
    Incarnation from,
    String voterId,
    long term,
    SortedSet<String> voters,
    boolean inCluster,
    boolean counts,
    Optional<String> refusal)
    implements KryoMessage {}
