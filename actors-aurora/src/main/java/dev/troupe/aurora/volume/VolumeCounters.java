package dev.troupe.aurora.volume;

import org.apache.pekko.annotation.InternalApi;

/**
 * What one node has done since its start. All but the last three only grow.
 *
 * @param commits transactions with changes that became durable while it was the writer
 * @param redoMessages that it sent as the writer to the segments, with repeats. Two segments on one
 *     node get one message, and those of its own node count too.
 * @param redoBytes the size of the records in those messages
 * @param streamBytes the size of the records that it sent as the writer to replicas
 * @param pageBytes the size of the pages that its commits changed, once each: what one mirror of
 *     pages would have been sent
 * @param cacheHits reads of pages that needed no segment
 * @param pageFetches reads of pages that needed one
 * @param gossipedRecords that its segments got from other segments
 * @param repairedPages that its segments copied from other segments
 * @param damagedPages that its segments found with a wrong checksum
 * @param vcl 0 unless it is the writer
 * @param vdl the newest durable LSN that it knows, as the writer or as a replica
 * @param segments how many it holds
 */
@InternalApi
public record VolumeCounters(
    long commits,
    long redoMessages,
    long redoBytes,
    long streamBytes,
    long pageBytes,
    long cacheHits,
    long pageFetches,
    long gossipedRecords,
    long repairedPages,
    long damagedPages,
    long vcl,
    long vdl,
    int segments) {}
