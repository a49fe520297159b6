/** What all client ports share: settings, sockets, secrets and the guard against browsers. */
package dev.troupe.net.port;
