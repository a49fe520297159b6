package dev.troupe.raft;

/** Told to the member when its applier has refused this client's queries. */
record QueriesRefused(String client) implements MemberProtocol.Command {}
