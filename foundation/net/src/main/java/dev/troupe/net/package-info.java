/**
 * How the participants of a protocol reach each other: by {@link dev.troupe.net.Address}, through a
 * {@link dev.troupe.net.Network}. Between processes that is a data lane, TCP connections of their
 * own beside Pekko's remoting, for messages of up to some MB; in a simulation it is the simulated
 * network. A behaviour cannot tell which.
 */
package dev.troupe.net;
