/**
 * The parts of a {@code PetalServer}, which keeps partitions of the virtual disk. Begin at {@code
 * Primary}.
 */
package dev.troupe.frangipani.petal.server;
