/** The calls that a kernel makes of a workstation. Begin at {@code Vfs}. */
package dev.troupe.frangipani.vfs;
