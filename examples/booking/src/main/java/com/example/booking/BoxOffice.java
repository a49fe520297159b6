package com.example.booking;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node of the application. It takes commands from its standard input. */
public final class BoxOffice {
  private static final String USAGE = "book CUSTOMER SEAT... | seat SEAT | account CUSTOMER";

  private BoxOffice() {}

  public static void main(String[] arguments) {
    Bookings bookings = new Bookings(ActorSystem.create(Behaviors.empty(), "booking"));
    Scanner lines = new Scanner(System.in, StandardCharsets.UTF_8);
    while (lines.hasNextLine()) {
      System.out.println(answer(bookings, List.of(lines.nextLine().strip().split("\\s+"))));
    }
  }

  private static String answer(Bookings bookings, List<String> words) {
    if (words.size() < 2) {
      return USAGE;
    }
    return switch (words.get(0)) {
      case "book" -> await(bookings.book(words.get(1), words.subList(2, words.size())));
      case "seat" -> await(bookings.seat(words.get(1)));
      case "account" -> await(bookings.account(words.get(1)));
      default -> USAGE;
    };
  }

  private static String await(CompletionStage<?> result) {
    try {
      return result.toCompletableFuture().join().toString();
    } catch (CompletionException e) {
      return e.getCause().getMessage();
    }
  }
}
