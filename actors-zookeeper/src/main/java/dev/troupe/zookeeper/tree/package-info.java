/**
 * The immutable tree of znodes, and the rules that read and change it. Begin at {@code DataTree}
 * and {@code WriteRules}.
 */
package dev.troupe.zookeeper.tree;
