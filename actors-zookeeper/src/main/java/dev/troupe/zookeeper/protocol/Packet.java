package dev.troupe.zookeeper.protocol;

/** A request with the client's number for it. */
public record Packet(int xid, Request request) {}
