package dev.troupe.raft.typed;

/**
 * A command or a query of a {@link RaftBehavior}. It and its reply need a Pekko serializer.
 *
 * @param <R> the reply's type
 */
public interface RaftRequest<R> {}
