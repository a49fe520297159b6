/**
 * Keeps a client of GFS within a user's folders, and decides what modes allow. A node checks the
 * folders: GFS has no links and resolves no {@code ..}, so a path's text tells where it lies. The
 * master checks the modes, for the user whom the node names.
 */
package dev.troupe.gfs.rights;
