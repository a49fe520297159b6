/**
 * Starts and moves a node's members of the groups. Begin at {@code StorePart} and {@code
 * GroupHost}.
 */
package dev.troupe.shards.node;
