/**
 * Keeps a client of GFS within a user's folders. The master knows no users, so a node checks for
 * them. GFS has no links and resolves no {@code ..}, so a path's text tells where it lies.
 */
package dev.troupe.gfs.rights;
