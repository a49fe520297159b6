package dev.troupe.tx;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Something of your own that takes part in transactions, by a {@link ResourceParticipant}. It keeps
 * transactions apart by itself. No method may block. For one transaction one call is under way at a
 * time; {@link #commit}, {@link #abort} and {@link #recover} are repeated until they succeed.
 */
public interface Resource {

  /** The transaction is enlisted. Refuse work of any other: nobody would end it. */
  default void begin(TxId id) {}

  /** True promises that the work can be committed, also after a crash. False or a failure is No. */
  CompletionStage<Boolean> prepare(TxId id);

  /** Succeeds when that is durable, also for a transaction that was committed before. */
  CompletionStage<?> commit(TxId id);

  /** Drops the work, prepared or not. Succeeds for an unknown transaction, too. */
  CompletionStage<?> abort(TxId id);

  /** The transactions that are prepared. Called first at each start, and then now and then. */
  CompletionStage<List<TxId>> recover();
}
