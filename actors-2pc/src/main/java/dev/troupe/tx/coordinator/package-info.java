/**
 * The coordinator (§12.3, §12.4). Begin at {@code CoordinatorTransaction}, which has the states.
 */
package dev.troupe.tx.coordinator;
