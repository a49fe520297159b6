/**
 * A table as a participant, with its locks (§12.2). Begin at {@code ParticipantTransaction}, which
 * has the states.
 */
package dev.troupe.tx.participant;
