/** The messages of routers, members and the manager. Begin at {@code CraqMessage}. */
package dev.troupe.craq.protocol;
