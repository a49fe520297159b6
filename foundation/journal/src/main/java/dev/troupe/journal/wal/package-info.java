/**
 * The write-ahead log. Begin at {@code WriteAhead}; {@code SegmentReader} tells a torn tail from
 * damage.
 */
package dev.troupe.journal.wal;
