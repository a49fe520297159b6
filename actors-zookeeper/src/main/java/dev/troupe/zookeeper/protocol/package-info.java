/**
 * What clients and servers say, and what stands in the log. Begin at {@code Request} and {@code
 * Response}.
 */
package dev.troupe.zookeeper.protocol;
