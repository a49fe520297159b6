/**
 * The files of one server's blocks, on which {@code FolderStore} builds. Begin at {@code
 * PhysicalMap}.
 */
package dev.troupe.frangipani.petal.store;
