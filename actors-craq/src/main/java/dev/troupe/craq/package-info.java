/**
 * A replicated memcached, by "Chain Replication for Supporting High Throughput and Availability"
 * (van Renesse and Schneider, OSDI 2004; cited as CR) and "Object Storage on CRAQ" (Terrace and
 * Freedman, USENIX ATC 2009; cited as CRAQ).
 *
 * <p>Begin with {@link dev.troupe.craq.Craq}, the client. The members' states are in the package
 * {@code chain}, and the {@code manager} changes the chains.
 */
package dev.troupe.craq;
