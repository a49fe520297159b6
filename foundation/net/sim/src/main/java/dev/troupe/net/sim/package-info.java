/** Offers the data connections of {@code dev.troupe.net} on the nodes of a simulation. */
package dev.troupe.net.sim;
