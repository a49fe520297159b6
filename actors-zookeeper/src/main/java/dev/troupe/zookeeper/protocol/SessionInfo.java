package dev.troupe.zookeeper.protocol;

/**
 * A session as the group knows it.
 *
 * @param member where its client has connected last
 * @param client the address that the client came from
 * @param expiresInMillis if the group hears no more of the client
 * @param ephemerals how many znodes it owns
 */
public record SessionInfo(
    long id,
    int timeoutMillis,
    String member,
    String client,
    long expiresInMillis,
    int ephemerals) {}
