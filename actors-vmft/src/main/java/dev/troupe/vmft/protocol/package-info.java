/**
 * What the participants say to each other, and what a node gives them. Begin at {@code VmMessage}.
 */
package dev.troupe.vmft.protocol;
