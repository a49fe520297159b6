/**
 * What the two ports for clients share: their settings, the listening socket, and the bound on
 * their memory. None of it is API.
 */
package dev.troupe.aurora.port;
