/**
 * Immutable sorted tables of packed rows, in which the metadata take little heap. Begin at {@code
 * PackedTable}.
 */
package dev.troupe.gfs.master.metadata.table;
