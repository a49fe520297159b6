package com.example.wallet;

import dev.troupe.cluster.ClusterRaft;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;

/** Starts either version of the wallet on a node. */
public final class WalletNode implements Wallet {
  private final Entities<Rules.Account, Rules.Move> accounts;
  private final Transactions transactions;
  private final RaftRef till;

  public WalletNode(ActorSystem<?> system) {
    accounts = ShardedEntities.init(system, "account", Rules::opened, Rules::after);
    transactions = TxNode.get(system).transactions();
    till = ClusterRaft.get(system).init(Rules.TILL);
  }

  @Override
  public CompletableFuture<?> transfer(String from, String to, long cents) {
    return transactions
        .run(
            tx ->
                accounts
                    .change(tx, from, Rules.move(-cents))
                    .thenCompose(left -> accounts.change(tx, to, Rules.move(cents))))
        .toCompletableFuture();
  }

  @Override
  public CompletableFuture<?> reserve(String account, long cents) {
    return transactions
        .run(tx -> accounts.change(tx, account, new Rules.Move(0, 0, cents)))
        .toCompletableFuture();
  }

  @Override
  public long balance(String account) {
    return transactions.run(tx -> accounts.read(tx, account)).toCompletableFuture().join().cents();
  }

  @Override
  public CompletableFuture<Long> charge(long cents, long discount) {
    return till.ask(Rules.charge(cents, discount), Duration.ofMinutes(4)).toCompletableFuture();
  }
}
