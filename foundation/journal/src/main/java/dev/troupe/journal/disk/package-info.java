/**
 * The data folder: its lock, its permissions, and what happens when its disk is full. Begin at
 * {@code FolderLock}.
 */
package dev.troupe.journal.disk;
