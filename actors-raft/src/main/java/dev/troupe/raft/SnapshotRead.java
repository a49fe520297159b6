package dev.troupe.raft;

/** Told to the member while a large snapshot is restored. */
record SnapshotRead(long bytes) implements MemberProtocol.Command {}
