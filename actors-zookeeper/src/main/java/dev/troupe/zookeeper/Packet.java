package dev.troupe.zookeeper;

import org.apache.pekko.annotation.InternalApi;

/** A request with the client's number for it. */
@InternalApi
public record Packet(int xid, Request request) {}
