/** A node's files, and its library of programs. Begin at {@code Library}. */
package dev.troupe.vmft.storage;
