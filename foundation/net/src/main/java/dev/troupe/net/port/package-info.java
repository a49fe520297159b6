/**
 * The common parts of all client ports: settings, sockets, secrets and the guard against browsers.
 */
package dev.troupe.net.port;
