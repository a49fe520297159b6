/** Starts a node's copies and gateways, and takes its calls. Begin at {@code Hypervisor}. */
package dev.troupe.vmft.node;
