package dev.troupe.vmft.protocol;

/** All that a gateway accepts. */
public interface GatewayInput {}
