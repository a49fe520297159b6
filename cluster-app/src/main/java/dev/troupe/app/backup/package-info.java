/** The store, GFS and Frangipani to this machine's disk and back. */
package dev.troupe.app.backup;
