/**
 * What the two ports for clients share: their settings, the listening socket, the bound on their
 * memory, and enough of SQLite's tokens to find where a statement ends. None of it is API.
 */
package dev.troupe.aurora.port;
