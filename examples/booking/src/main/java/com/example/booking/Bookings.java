package com.example.booking;

import com.example.booking.Account.Payment;
import com.example.booking.Seat.Reservation;
import dev.troupe.tx.BlockingTransaction;
import dev.troupe.tx.Entities;
import dev.troupe.tx.EntityTimer;
import dev.troupe.tx.Feed;
import dev.troupe.tx.Page;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Seats and accounts are sharded entities, and a booking changes several of them or none. */
final class Bookings {
  static final long PRICE = 10;

  private final Entities<Seat, Reservation> seats;
  private final Entities<Account, Payment> accounts;
  private final EntityTimer lapse;
  private final Transactions transactions;

  /** Every node calls this at its start. */
  Bookings(ActorSystem<?> system) {
    seats = ShardedEntities.init(system, "seat", id -> Seat.FREE, Seat::after);
    accounts = ShardedEntities.init(system, "account", id -> Account.NEW, Account::after);
    lapse = seats.timer("lapse", this::refund);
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

  /**
   * Books a seat that goes back unless it is confirmed in time. A repeat of an order's number books
   * nothing, and gives the first answer.
   */
  CompletionStage<Account> order(String number, String customer, String seat, Duration time) {
    return transactions.runBlocking(
        "order " + number + " of " + customer,
        tx -> {
          seats.change(tx, seat, new Reservation(customer));
          lapse.set(tx, seat, time);
          return accounts.change(tx, customer, new Payment(PRICE));
        });
  }

  /** False if the seat waits for no confirmation. */
  CompletionStage<Boolean> confirm(String seat) {
    return transactions.runBlocking(tx -> lapse.cancel(tx, seat));
  }

  /** False if the seat is free. */
  CompletionStage<Boolean> refund(String seat) {
    return transactions.runBlocking(tx -> refund(tx, seat));
  }

  private boolean refund(BlockingTransaction tx, String seat) {
    String customer = seats.read(tx, seat).customer();
    boolean wasSold = seats.delete(tx, seat);
    if (wasSold) {
      accounts.change(tx, customer, new Payment(-PRICE));
    }
    return wasSold;
  }

  /** A page of the seats that are sold; the first one begins at "". */
  CompletionStage<Page<List<String>>> sold(String from) {
    return seats.ids(from, 1_000);
  }

  Feed<Seat> changesOfSeats() {
    return seats.feed();
  }

  CompletionStage<Seat> seat(String id) {
    return transactions.runBlocking(tx -> seats.read(tx, id));
  }

  CompletionStage<Account> account(String customer) {
    return transactions.runBlocking(tx -> accounts.read(tx, customer));
  }
}
