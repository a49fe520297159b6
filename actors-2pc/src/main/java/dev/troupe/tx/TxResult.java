package dev.troupe.tx;

import java.util.List;

/**
 * The result of a transaction that is committed.
 *
 * @param value what the body has returned
 * @param pending the databases and resources that have not confirmed their commit within {@code
 *     troupe.tx.commit-timeout}. They commit when they are back, or have a {@link
 *     HeuristicOutcome}. Do not run the transaction again.
 */
public record TxResult<T>(T value, List<String> pending) {}
