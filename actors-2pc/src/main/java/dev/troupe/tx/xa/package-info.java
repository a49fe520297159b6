/** A database's connections and branches, by XA. Begin at {@code XaBranch}. */
package dev.troupe.tx.xa;
