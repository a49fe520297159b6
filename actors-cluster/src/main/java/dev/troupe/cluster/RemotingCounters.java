package dev.troupe.cluster;

import org.apache.pekko.annotation.InternalApi;

/**
 * What a node's network has done on Pekko's remoting. The data lane has counters of its own.
 *
 * @param messagesIn that came from other members
 * @param messagesOut that were handed to the remoting
 * @param dropped messages that did not fit, had no receiver, or waited too long
 * @param lostEnvelopes that were sent to this node and have not come; each held any number of
 *     messages
 * @param waitingBytes that the remoting has not been given yet
 */
@InternalApi
public record RemotingCounters(
    long messagesIn, long messagesOut, long dropped, long lostEnvelopes, long waitingBytes) {}
