/**
 * Runs the participants that a cluster has once: on a replicated journal, or pinned to one node.
 */
package dev.troupe.app.node.masters;
