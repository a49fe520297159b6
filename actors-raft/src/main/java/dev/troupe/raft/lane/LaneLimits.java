package dev.troupe.raft.lane;

import java.time.Duration;

/**
 * {@code troupe.raft.lane}.
 *
 * @param enabled whether there are lanes at all
 * @param port where a node listens; 0 for any that is free
 * @param deadAfter how long a connection may be without an answer
 * @param maxWaitingBytes what may wait to be sent to one node
 */
public record LaneLimits(boolean enabled, int port, Duration deadAfter, int maxWaitingBytes) {}
