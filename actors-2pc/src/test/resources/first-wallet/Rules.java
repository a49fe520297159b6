package com.example.wallet;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;

/** The first version of the wallet. */
public final class Rules implements KryoModule {
  public record Account(long cents) implements KryoMessage {}

  public record Move(long cents) implements KryoMessage {}

  public record Till(long cents) implements KryoMessage {}

  public record Charge(long cents) implements RaftRequest<Long>, KryoMessage {}

  public static final RaftBehavior<Till> TILL =
      RaftBehavior.of("till", new Till(0)).onCommand(Charge.class, Rules::charged);

  private static RaftEffect<Till, Long> charged(Till till, Charge charge) {
    long cents = till.cents() + charge.cents();
    return RaftEffect.of(new Till(cents), cents);
  }

  public static Account opened(String id) {
    return new Account(Wallet.FIRST_CENTS);
  }

  public static Account after(Account account, Move move) {
    long cents = account.cents() + move.cents();
    if (cents < 0) {
      throw new Wallet.InsufficientFunds(-cents);
    }
    return new Account(cents);
  }

  public static Move move(long cents) {
    return new Move(cents);
  }

  public static Charge charge(long cents, long discount) {
    return new Charge(cents);
  }

  @Override
  public int firstId() {
    return 9680;
  }

  @Override
  public int lastId() {
    return 9683;
  }

  @Override
  public void register(KryoTable table) {
    table.add(9680, Account.class);
    table.add(9681, Move.class);
    table.add(9682, Till.class);
    table.add(9683, Charge.class);
  }
}
