/**
 * Events as bytes, and the interfaces that the local and the replicated journal implement. Begin at
 * {@code StreamStore}.
 */
package dev.troupe.journal.stream;
