package dev.troupe.frangipani.petal;

/**
 * The space of the disk, in bytes of one copy.
 *
 * @param used by blocks, those that only snapshots need included
 * @param available until the fullest server has only its reserve left
 */
public record Usage(long used, long available) {}
