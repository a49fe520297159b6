/** What {@code dev.troupe.net} offers, on the nodes of a simulation. */
package dev.troupe.net.sim;
