/**
 * The messages of clients and servers, and the log's entries. Begin at {@code Request} and {@code
 * Response}.
 */
package dev.troupe.zookeeper.protocol;
