/**
 * The cluster version, which tells every system whether all nodes know a feature. {@code
 * UpgradeRules} say when it rises.
 */
package dev.troupe.raft.version;
