/** One server's blocks in a folder. Begin at {@code FolderStore}. */
package dev.troupe.frangipani.petal.store;
