/**
 * The parts of {@link dev.troupe.gfs.ChunkServer}. Read {@code Startup}, {@code Serving} and {@code
 * Replica}; then {@code Primary} and {@code Secondary} for a mutation, and {@code ReplicaOrders}
 * for the master's orders. The package {@code disk} keeps the bytes.
 */
package dev.troupe.gfs.chunkserver;
