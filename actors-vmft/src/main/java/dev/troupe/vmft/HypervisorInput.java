package dev.troupe.vmft;

import dev.troupe.vmft.GuestStatus.Endpoint;

/** All that a node's hypervisor accepts. */
interface HypervisorInput {

  record Listening(long guest, Endpoint endpoint) implements HypervisorInput {}
}
