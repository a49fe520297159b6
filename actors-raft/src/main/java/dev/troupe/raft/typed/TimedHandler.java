package dev.troupe.raft.typed;

import java.time.Instant;

/**
 * A handler of a {@link RaftBehavior} that also gets the log's time.
 *
 * @param <S> the state's type
 * @param <Q> the request's type
 * @param <T> a command's {@link RaftEffect}, or a query's reply
 */
@FunctionalInterface
public interface TimedHandler<S, Q, T> {
  /** Handles a request at this time, which has whole milliseconds. */
  T apply(S state, Q request, Instant now);
}
