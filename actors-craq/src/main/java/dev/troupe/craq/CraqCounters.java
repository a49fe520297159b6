package dev.troupe.craq;

import org.apache.pekko.annotation.InternalApi;

/**
 * What one node has done since its start, and what it holds.
 *
 * @param cleanReads reads that its members have answered alone
 * @param dirtyReads reads for which they have asked a tail
 * @param routedReads reads of its client that needed a message
 * @param writes requests that its heads have decided, refusals included
 * @param expired items that its heads have deleted for their age
 * @param evicted items that its heads have deleted to stay within the cap
 * @param repeats requests that its router has sent again
 * @param failures calls of its client that ended with a {@link CraqException}
 * @param resent writes that its members have sent to a successor again
 * @param syncs its writes to the journal, each for many chains
 * @param copiedBytes what its joining members have received
 * @param pendingBytes of the writes that it holds and does not know to be committed
 * @param chains those that it is a member of
 * @param items in those chains
 * @param bytes of their keys and values
 */
@InternalApi
public record CraqCounters(
    long cleanReads,
    long dirtyReads,
    long routedReads,
    long writes,
    long expired,
    long evicted,
    long repeats,
    long failures,
    long resent,
    long syncs,
    long copiedBytes,
    long pendingBytes,
    int chains,
    long items,
    long bytes) {}
