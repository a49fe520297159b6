/**
 * The blocks of the file system on the virtual disk (§3). Begin at {@code Layout} and {@code
 * Inode}.
 */
package dev.troupe.frangipani.layout;
