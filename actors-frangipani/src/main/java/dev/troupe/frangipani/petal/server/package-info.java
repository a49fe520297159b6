/**
 * A server, which keeps partitions of the virtual disk. Begin at {@code PetalServer} and {@code
 * Primary}.
 */
package dev.troupe.frangipani.petal.server;
