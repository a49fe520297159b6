package dev.troupe.zookeeper;

import dev.troupe.net.IpNetworks;
import org.apache.pekko.annotation.InternalApi;

/** The networks whose machines may connect to the port. An empty list lets all connect. */
@InternalApi
public record AllowedNetworks(IpNetworks networks) {}
