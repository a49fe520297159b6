package com.example.booking;

import com.example.booking.Account.Payment;
import com.example.booking.Seat.Reservation;
import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Seats and accounts are sharded entities, and a booking changes several of them or none. */
final class Bookings {
  static final long PRICE = 10;

  private final Entities<Seat, Reservation> seats;
  private final Entities<Account, Payment> accounts;
  private final Transactions transactions;

  /** Every node calls this at its start. */
  Bookings(ActorSystem<?> system) {
    seats = ShardedEntities.init(system, "seat", id -> Seat.FREE, Seat::after);
    accounts = ShardedEntities.init(system, "account", id -> Account.NEW, Account::after);
    transactions = TxNode.get(system).transactions();
  }

  /** The account after the booking. If a seat or the account refuses, nothing changes. */
  CompletionStage<Account> book(String customer, List<String> wanted) {
    return transactions.runBlocking(
        tx -> {
          wanted.forEach(seat -> seats.change(tx, seat, new Reservation(customer)));
          return accounts.change(tx, customer, new Payment(PRICE * wanted.size()));
        });
  }

  CompletionStage<Seat> seat(String id) {
    return transactions.runBlocking(tx -> seats.read(tx, id));
  }

  CompletionStage<Account> account(String customer) {
    return transactions.runBlocking(tx -> accounts.read(tx, customer));
  }
}
