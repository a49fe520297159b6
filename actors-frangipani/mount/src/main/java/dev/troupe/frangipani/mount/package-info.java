/**
 * Frangipani as a folder of Linux. The system's libfuse only mounts; this package reads and writes
 * the messages of {@code linux/fuse.h} itself, and turns them into calls of {@link
 * dev.troupe.frangipani.vfs.Vfs}. Begin with {@code FuseMount} and {@code Session}.
 */
package dev.troupe.frangipani.mount;
