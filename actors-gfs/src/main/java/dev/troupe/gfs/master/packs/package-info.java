/**
 * Packs, in which small files share a chunk. {@code PackRules} decides on the clients' requests,
 * {@code Packs} closes and drops packs, and the {@code Compactor} empties those that are little
 * used.
 */
package dev.troupe.gfs.master.packs;
