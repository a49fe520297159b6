/**
 * The state that the group replicates, as tables in a sorted map. Begin at {@code GroupMachine}.
 */
package dev.troupe.replicated.machine;
