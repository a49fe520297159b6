package dev.troupe.raft.apply;

import dev.troupe.raft.protocol.MemberProtocol;

/** Told to the member while a large snapshot is restored. */
public record SnapshotRead(long bytes) implements MemberProtocol.Command {}
