/** The participants' messages, and their surroundings on a node. Begin at {@code VmMessage}. */
package dev.troupe.vmft.protocol;
