/**
 * How a command calls a node's services and its data port. Begin at {@code ServiceClient} and
 * {@code CommandLane}.
 */
package dev.troupe.app.client;
