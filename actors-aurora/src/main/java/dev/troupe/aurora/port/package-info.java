/**
 * The common parts of the two ports for clients: their settings, the listening socket, and the
 * bound on their memory. None of it is API.
 */
package dev.troupe.aurora.port;
