/** Saves a workstation's changes on its own machine when they cannot reach the shared disk. */
package dev.troupe.frangipani.rescue;
