/** A storage node and its segments (§3.3). Begin at {@code Segment}. */
package dev.troupe.aurora.volume.storage;
