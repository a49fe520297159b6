package dev.troupe.vmft.protocol;

/** The messages to a gateway, the proxy that holds the connections of a guest's clients. */
public interface GatewayInput {}
