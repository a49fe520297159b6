/**
 * Brings the nodes into one Pekko cluster, and keeps them there. {@code Formation} has the rules of
 * a voter, and {@code NonVoterFormation} those of the other nodes.
 */
package dev.troupe.app.node.formation;
