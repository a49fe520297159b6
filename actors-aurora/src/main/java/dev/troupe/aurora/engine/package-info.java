/**
 * SQLite over the volume's pages. {@link dev.troupe.aurora.engine.Engine} runs statements in a
 * WebAssembly instance whose database is a {@link dev.troupe.aurora.engine.VolumeFile}, and the
 * bytes that a transaction changes in that file become its redo. Nothing here is an actor.
 */
package dev.troupe.aurora.engine;
