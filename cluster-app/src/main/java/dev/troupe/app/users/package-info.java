/**
 * The cluster's list of users: its replica on each node, and its changes.
 *
 * <p>The list is no Raft group, because it must work with any roles, and before a node has found a
 * leader. Each user is a register in the manner of Attiya, Bar-Noy and Dolev: a change reads a
 * majority of the voters, and writes a higher version to a majority. Anti-entropy reaches the rest.
 */
package dev.troupe.app.users;
