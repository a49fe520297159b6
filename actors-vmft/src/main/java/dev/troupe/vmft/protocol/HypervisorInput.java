package dev.troupe.vmft.protocol;

import dev.troupe.vmft.GuestStatus.Endpoint;

/** All that a node's hypervisor accepts. */
public interface HypervisorInput {

  record Listening(long guest, Endpoint endpoint) implements HypervisorInput {}
}
