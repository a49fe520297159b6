/** Holds the clients' connections, so that they outlive a primary. Begin at {@code Gateway}. */
package dev.troupe.vmft.gateway;
