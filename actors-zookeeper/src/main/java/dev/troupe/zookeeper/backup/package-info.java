/** Writes a tree to a file, and restores it. Begin at {@code Backup}. */
package dev.troupe.zookeeper.backup;
