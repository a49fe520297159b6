/**
 * Packs, in which small files share a chunk. {@code PackRules} decides on the clients' requests,
 * {@code Packs} closes and drops packs, and {@code CompactionRules} chooses those to empty.
 */
package dev.troupe.gfs.master.packs;
