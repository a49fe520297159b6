/**
 * Finds the account behind a TCP connection within one machine, and decides whether to admit it.
 */
package dev.troupe.net.peer;
