/** The storage control plane, which places and repairs segments (§5). Begin at {@code Manager}. */
package dev.troupe.aurora.volume.manager;
