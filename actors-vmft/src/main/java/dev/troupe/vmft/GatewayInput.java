package dev.troupe.vmft;

/** All that a gateway accepts. */
interface GatewayInput {}
