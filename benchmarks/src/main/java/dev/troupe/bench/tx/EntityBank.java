package dev.troupe.bench.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A sharded entity for each account. The tellers are spread over the members. */
record EntityBank(List<Member> members) implements Bank {
  /** So many accounts are read in one transaction. */
  private static final int READ_AT_ONCE = 500;

  /** Ten for each member, as Pekko advises. Its default of 1,000 takes a minute to be placed. */
  private static final String SHARDS = "pekko.cluster.sharding.number-of-shards = 30\n";

  record Member(Transactions client, Entities<Long, Long> accounts) {}

  static EntityBank onGroup(Applications all, String settings) throws IOException {
    return new EntityBank(
        all.members(SHARDS + settings).stream()
            .map(
                system ->
                    new Member(
                        TxNode.get(system).transactions(),
                        ShardedEntities.init(system, "account", id -> 0L, Long::sum)))
            .toList());
  }

  private static String id(int side, int account) {
    return side + "-" + account;
  }

  @Override
  public Teller teller(int number) {
    Member member = members.get(number % members.size());
    Entities<Long, Long> accounts = member.accounts();
    return (from, to) ->
        member
            .client()
            .run(
                tx ->
                    accounts
                        .change(tx, id(0, from), -1L)
                        .thenCompose(left -> accounts.change(tx, id(1, to), 1L)))
            .toCompletableFuture()
            .join();
  }

  @Override
  public long total(int side) {
    long sum = 0;
    for (int first = 0; first < ACCOUNTS; first += READ_AT_ONCE) {
      sum += total(side, first);
    }
    return sum;
  }

  private long total(int side, int first) {
    Member member = members.get(0);
    return member
        .client()
        .run(
            tx ->
                IntStream.range(first, first + READ_AT_ONCE)
                    .mapToObj(account -> member.accounts().read(tx, id(side, account)))
                    .reduce(completedFuture(0L), (sum, more) -> sum.thenCombine(more, Long::sum)))
        .toCompletableFuture()
        .join();
  }
}
