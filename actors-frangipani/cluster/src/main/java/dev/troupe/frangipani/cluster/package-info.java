/**
 * Frangipani on the members of a Pekko cluster. Begin with {@link
 * dev.troupe.frangipani.cluster.FrangipaniNode}.
 */
package dev.troupe.frangipani.cluster;
