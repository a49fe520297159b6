package dev.troupe.raft.apply;

import dev.troupe.raft.protocol.MemberProtocol;

/** Told to the member when its applier has refused this client's queries. */
public record QueriesRefused(String client) implements MemberProtocol.Command {}
