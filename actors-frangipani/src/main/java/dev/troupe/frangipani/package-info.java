/**
 * The file system of Thekkath, Mann and Lee, "Frangipani: A Scalable Distributed File System" (SOSP
 * 1997), to which sections refer. It runs in each {@code workstation}, over the packages {@code
 * petal} and {@code lock}. Read the package {@code layout} (§3) first. Applications begin at {@code
 * FrangipaniClient}.
 */
package dev.troupe.frangipani;
