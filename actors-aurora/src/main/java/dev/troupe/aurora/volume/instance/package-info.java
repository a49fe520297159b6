/** A database instance, as the writer or a read replica (§4). Begin at {@code Writer}. */
package dev.troupe.aurora.volume.instance;
