/** A node's items on disk. Begin at {@code Store}. */
package dev.troupe.craq.store;
