/**
 * A sparse, replicated virtual disk, after Lee and Thekkath, "Petal: Distributed Virtual Disks"
 * (ASPLOS 1996). Read {@code PetalMap} and {@code PetalMessage}, then the packages {@code server}
 * and {@code manager}. Unlike in the paper a write replaces a whole block, and a block takes only
 * the room of the bytes that were written.
 */
package dev.troupe.frangipani.petal;
