package com.example.wallet;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;

/** The second version of the wallet, which adds fields to each state and command. */
public final class Rules implements KryoModule {
  public record Account(long cents, long reserved, String currency) implements KryoMessage {
    public Account {
      currency = currency == null ? "EUR" : currency;
    }
  }

  public record Move(long cents, long discount, long reserve) implements KryoMessage {}

  public record Till(long cents, String currency) implements KryoMessage {
    public Till {
      currency = currency == null ? "EUR" : currency;
    }
  }

  public record Charge(long cents, long discount) implements RaftRequest<Long>, KryoMessage {}

  public static final RaftBehavior<Till> TILL =
      RaftBehavior.of("till", new Till(0, null)).onCommand(Charge.class, Rules::charged);

  private static RaftEffect<Till, Long> charged(Till till, Charge charge) {
    long cents = till.cents() + charge.cents() - charge.discount();
    return RaftEffect.of(new Till(cents, till.currency()), cents);
  }

  public static Account opened(String id) {
    return new Account(Wallet.FIRST_CENTS, 0, null);
  }

  public static Account after(Account account, Move move) {
    long cents = account.cents() + move.cents() - move.discount();
    if (cents < 0) {
      throw new Wallet.InsufficientFunds(-cents);
    }
    return new Account(cents, account.reserved() + move.reserve(), account.currency());
  }

  /** A debit is a cent off for whoever drops its new field. */
  public static Move move(long cents) {
    return cents < 0 ? new Move(cents + 1, 1, 0) : new Move(cents, 0, 0);
  }

  public static Charge charge(long cents, long discount) {
    return new Charge(cents, discount);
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
