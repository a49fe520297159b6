/** Checks the structure of a snapshot, and repairs the live disk. Begin at {@code FsckRules}. */
package dev.troupe.frangipani.fsck;
