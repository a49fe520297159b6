package dev.troupe.tx;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** An application whose money stays the same. A purse that is not there holds {@link #OPENING}. */
final class Purses {
  static final long OPENING = 5;
  static final String LOANS = "loan";

  /** Each is one that a developer might make. */
  enum Mistake {
    NONE,
    TRANSFER_IN_TWO_TRANSACTIONS,
    READ_BEFORE_THE_TRANSACTION,
    REPAYMENT_KEEPS_THE_TIMER
  }

  final Entities<Long, Long> purses;
  private final Entities<Long, Long> loans;
  private final EntityTimer due;
  private final Transactions transactions;
  private final Mistake mistake;

  Purses(ActorSystem<?> system, Mistake mistake) {
    this.mistake = mistake;
    purses = ShardedEntities.init(system, "purse", id -> OPENING, Purses::add);
    loans = ShardedEntities.init(system, LOANS, id -> 0L, Purses::add);
    due = loans.timer("due", this::giveBack);
    transactions = TxNode.get(system).transactions();
  }

  private static long add(long held, long more) {
    if (held + more < 0) {
      throw new IllegalStateException("not enough");
    }
    return held + more;
  }

  CompletionStage<Long> transfer(String key, String from, String to) {
    if (mistake == Mistake.TRANSFER_IN_TWO_TRANSACTIONS) {
      return transactions
          .run(tx -> purses.change(tx, from, -1L))
          .thenCompose(left -> transactions.run(tx -> purses.change(tx, to, 1L)));
    }
    return transactions.run(
        key, tx -> purses.change(tx, from, -1L).thenCompose(left -> purses.change(tx, to, 1L)));
  }

  /** Moves 1 from the fuller purse to the other one. */
  CompletionStage<Long> level(String one, String other) {
    if (mistake == Mistake.READ_BEFORE_THE_TRANSACTION) {
      return transactions
          .runBlocking(tx -> purses.read(tx, one) > purses.read(tx, other))
          .thenCompose(
              first ->
                  transactions.runBlocking(
                      tx -> move(tx, first ? one : other, first ? other : one)));
    }
    return transactions.runBlocking(
        tx ->
            purses.read(tx, one) > purses.read(tx, other)
                ? move(tx, one, other)
                : move(tx, other, one));
  }

  private long move(BlockingTransaction tx, String from, String to) {
    purses.change(tx, from, -1L);
    return purses.change(tx, to, 1L);
  }

  /** Only if the guarantor has no loan, which this reads and does not change. */
  CompletionStage<Boolean> lend(String purse, String guarantor, Duration time) {
    return transactions.runBlocking(
        tx -> {
          boolean lends = !loans.exists(tx, guarantor) && loans.read(tx, purse) == 0;
          if (lends) {
            purses.change(tx, purse, -1L);
            loans.change(tx, purse, 1L);
            due.set(tx, purse, time);
          }
          return lends;
        });
  }

  CompletionStage<Boolean> repay(String purse) {
    return transactions.runBlocking(
        tx -> {
          boolean owes = loans.read(tx, purse) > 0;
          if (owes && mistake == Mistake.REPAYMENT_KEEPS_THE_TIMER) {
            purses.change(tx, purse, 1L);
            loans.change(tx, purse, -1L);
          } else if (owes) {
            giveBack(tx, purse);
          }
          return owes;
        });
  }

  private void giveBack(BlockingTransaction tx, String purse) {
    purses.change(tx, purse, 1L);
    loans.delete(tx, purse);
  }

  /** Deletes the purse if that loses nothing. */
  CompletionStage<Boolean> tidy(String purse) {
    return transactions.runBlocking(
        tx -> purses.read(tx, purse) == OPENING && purses.delete(tx, purse));
  }

  CompletionStage<Long> audit(String one, String other) {
    return transactions.runBlocking(
        tx -> loans.read(tx, one) + loans.read(tx, other) + purses.read(tx, one));
  }
}
