/** The queries of a read journal. Begin at {@code Queries}. */
package dev.troupe.journal.query;
