package dev.troupe.frangipani;

import java.time.Instant;

/**
 * What {@code stat} tells. Reading does not change the time of access.
 *
 * @param generation tells files apart that have had the same inode
 * @param links 1 for a directory
 * @param size bytes; for a directory its entries
 * @param mode the twelve permission bits of Unix. A workstation acts as the owner of every file
 * @param device the number of a device, in the 32 bits of Linux; else 0
 * @param allocated the size without the holes
 */
public record FileStatus(
    long inode,
    long generation,
    FileKind kind,
    int links,
    long size,
    int mode,
    int uid,
    int gid,
    Instant created,
    Instant modified,
    Instant accessed,
    Instant changed,
    int device,
    long allocated) {}
