/**
 * Watches a node's actors, disks, certificates and Raft members, and tells other nodes its status.
 */
package dev.troupe.app.node.health;
