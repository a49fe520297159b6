package com.example.booking;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node of the application. It takes commands from its standard input. */
public final class BoxOffice {
  private static final String USAGE =
      "book CUSTOMER SEAT... | hold CUSTOMER SEAT SECONDS | holder SEAT | seat SEAT"
          + " | account CUSTOMER | order NUMBER CUSTOMER SEAT SECONDS | confirm SEAT"
          + " | refund SEAT | sold | quit";

  private BoxOffice() {}

  public static void main(String[] arguments) {
    ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "booking");
    Bookings bookings = new Bookings(system);
    Sales sales = new Sales(system, bookings);
    String database = system.settings().config().getString("booking.database");
    if (!database.isEmpty()) {
      SeatPlan.start(system, bookings.changesOfSeats(), database);
    }
    Scanner lines = new Scanner(System.in, StandardCharsets.UTF_8);
    while (lines.hasNextLine()) {
      List<String> words = List.of(lines.nextLine().strip().split("\\s+"));
      if (words.equals(List.of("quit"))) {
        system.terminate();
        return;
      }
      System.out.println(answer(bookings, sales, words));
    }
  }

  private static String answer(Bookings bookings, Sales sales, List<String> words) {
    if (words.equals(List.of("sold"))) {
      return await(sold(bookings, ""));
    } else if (words.size() < 2) {
      return USAGE;
    }
    return switch (words.get(0)) {
      case "book" -> await(sales.book(words.get(1), words.subList(2, words.size())));
      case "hold" -> hold(sales, words);
      case "holder" -> await(sales.holderOf(words.get(1)));
      case "seat" -> await(bookings.seat(words.get(1)));
      case "account" -> await(bookings.account(words.get(1)));
      case "order" -> order(sales, words);
      case "confirm" -> await(bookings.confirm(words.get(1)));
      case "refund" -> await(bookings.refund(words.get(1)));
      default -> USAGE;
    };
  }

  private static String hold(Sales sales, List<String> words) {
    if (words.size() != 4 || !words.get(3).matches("\\d{1,9}")) {
      return USAGE;
    }
    Duration time = Duration.ofSeconds(Long.parseLong(words.get(3)));
    return await(sales.hold(words.get(1), words.get(2), time));
  }

  private static String order(Sales sales, List<String> words) {
    if (words.size() != 5 || !words.get(4).matches("\\d{1,9}")) {
      return USAGE;
    }
    Duration time = Duration.ofSeconds(Long.parseLong(words.get(4)));
    return await(sales.order(words.get(1), words.get(2), words.get(3), time));
  }

  /** Counts the sold seats, page by page. */
  private static CompletionStage<Integer> sold(Bookings bookings, String from) {
    return bookings
        .sold(from)
        .thenCompose(
            page ->
                page.next()
                    .map(next -> sold(bookings, next))
                    .orElse(CompletableFuture.completedFuture(0))
                    .thenApplyAsync(further -> page.items().size() + further));
  }

  private static String await(CompletionStage<?> result) {
    try {
      return result.toCompletableFuture().join().toString();
    } catch (CompletionException e) {
      return e.getCause().getMessage();
    }
  }
}
