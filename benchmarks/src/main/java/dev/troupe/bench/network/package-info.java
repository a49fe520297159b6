/** A cluster of {@code troupe init} in network namespaces, whose links have a delay. */
package dev.troupe.bench.network;
