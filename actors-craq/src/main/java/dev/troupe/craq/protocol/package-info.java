/** What routers, members and the manager say to each other. Begin at {@code CraqMessage}. */
package dev.troupe.craq.protocol;
