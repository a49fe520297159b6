package com.example.booking;

import dev.troupe.tx.Feed;
import dev.troupe.tx.Entities;
import dev.troupe.tx.EntityTimer;
import dev.troupe.tx.FeedEntry;
import dev.troupe.tx.Page;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxNode;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A node of the booking example with the commands of this trial, each answered in one line. */
public final class Office {
  private static final String DATABASE = System.getenv("PLAN_DATABASE");
  private static final int IN_ONE_TRANSACTION = 50;
  private static final int AT_ONCE = 16;

  private final ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "booking");
  private final Bookings bookings = new Bookings(system);
  private final Transactions transactions = TxNode.get(system).transactions();
  private final Entities<Long, Long> items = counters("item");
  private final Entities<Long, Long> alarms = counters("alarm");
  private final EntityTimer ring = alarms.timer("ring", (tx, id) -> alarms.change(tx, id, 1L));
  private final AtomicBoolean loads = new AtomicBoolean();

  private Office() {
    SeatPlan.start(system, bookings.changesOfSeats(), DATABASE);
  }

  public static void main(String[] arguments) {
    Office office = new Office();
    Scanner lines = new Scanner(System.in, StandardCharsets.UTF_8);
    while (lines.hasNextLine()) {
      long began = System.nanoTime();
      try {
        Object answer = office.answer(lines.nextLine().split(" ", -1));
        System.out.println(answer + " (" + (System.nanoTime() - began) / 1_000_000_000 + " s)");
      } catch (SQLException | InterruptedException | RuntimeException e) {
        System.out.println("FAILED " + e.toString().replace('\n', ' '));
      }
    }
  }

  private Entities<Long, Long> counters(String type) {
    return ShardedEntities.init(system, type, id -> 0L, Long::sum);
  }

  private Object answer(String[] words) throws SQLException, InterruptedException {
    return switch (words[0]) {
      case "ready" -> ready();
      case "seat" -> await(bookings.seat(words[1]));
      case "account" -> await(bookings.account(words[1]));
      case "order" -> order(words);
      case "order-and-halt" -> halt(order(words));
      case "load" -> startLoad();
      case "compare" -> compare();
      case "arm" -> arm(Integer.parseInt(words[1]));
      case "rung" -> rung(Integer.parseInt(words[1]));
      case "make" -> each("make", words[1], (tx, id) -> items.change(tx, id, 1L));
      case "delete" -> each("delete", words[1], items::delete);
      case "list" -> "it has " + ids(from -> items.ids(from, 5_000)).size() + " ids";
      case "heap" -> heap();
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  private String ready() throws InterruptedException {
    while (StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
            .filter(member -> member.status().equals(MemberStatus.up()))
            .count()
        < 3) {
      Thread.sleep(200);
    }
    await(bookings.seat("any"));
    return "all are up";
  }

  private Account order(String[] words) {
    return await(bookings.order(words[1], words[2], words[3], Duration.ofHours(1)));
  }

  private static Object halt(Object lost) {
    Runtime.getRuntime().halt(1);
    return lost;
  }

  private String startLoad() {
    if (!loads.getAndSet(true)) {
      Source.repeat(0)
          .throttle(20, Duration.ofSeconds(1))
          .mapAsyncUnordered(AT_ONCE, any -> step().handle((done, failure) -> true))
          .run(system);
    }
    return "on";
  }

  private CompletionStage<?> step() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    String seat = "S" + random.nextInt(200);
    return switch (random.nextInt(4)) {
      case 0 -> bookings.refund(seat);
      case 1 -> bookings.confirm(seat);
      default ->
          bookings.order(
              "n" + random.nextLong(),
              "c" + random.nextInt(500),
              seat,
              Duration.ofSeconds(random.nextInt(4)));
    };
  }

  /** Waits until the last timers have fired, and the table has as many changes as the feed. */
  private String compare() throws SQLException, InterruptedException {
    Thread.sleep(15_000);
    Map<String, String> rows = new TreeMap<>();
    long counted = -1;
    for (int tries = 0; counted != changesOfSeats(); tries++) {
      require(tries < 120, "the table has " + counted + " of " + changesOfSeats() + " changes");
      Thread.sleep(1_000);
      counted = readTable(rows);
    }
    Map<String, String> seats = new TreeMap<>();
    ids(bookings::sold).forEach(seat -> seats.put(seat, await(bookings.seat(seat)).customer()));
    require(rows.equals(seats), "the table has " + rows + ", but the entities " + seats);
    return "the table equals the " + seats.size() + " sold seats, after " + counted + " changes";
  }

  private long changesOfSeats() {
    return lengthOf(bookings.changesOfSeats()); }

 private long lengthOf(Feed<?> feed) {
 long last = ((Sequence) await(feed.end())).value();
 return await(feed.currentChanges(Offset.noOffset()).map(first -> last - ((Sequence) first.offset()).value() + 1).runWith(Sink.headOption(), system)).orElse(0L);
  }

  private static long readTable(Map<String, String> sold) throws SQLException {
    sold.clear();
    long changes = 0;
    try (Connection connection = DriverManager.getConnection(DATABASE);
        ResultSet rows = connection.createStatement().executeQuery("select * from seats")) {
      while (rows.next()) {
        changes += rows.getInt("changes");
        if (rows.getString("customer") != null) {
          sold.put(rows.getString("seat"), rows.getString("customer"));
        }
      }
    }
    return changes;
  }

  /** The timers are due later than their setting ends, so that the kills meet them. */
  private String arm(int count) {
    Instant due = Instant.now().plusMillis(count);
    return each("arm", String.valueOf(count), (tx, id) -> ring.set(tx, id, due));
  }

  private String rung(int count) throws InterruptedException {
    while (lengthOf(alarms.feed()) < count) {
      Thread.sleep(1_000);
    }
    List<FeedEntry<Long>> all =
        await(alarms.feed().currentChanges(Offset.noOffset()).runWith(Sink.seq(), system));
    require(
        all.stream().allMatch(change -> change.state().equals(Optional.of(1L))),
        "a timer has fired twice");
    return all.size() + " changes, each the first of its entity";
  }

  private String each(
      String name, String count, BiFunction<Transaction, String, CompletionStage<?>> step) {
    int all = Integer.parseInt(count);
    await(
        Source.range(0, all - 1, IN_ONE_TRANSACTION)
            .map(first -> progress(name, first))
            .mapAsyncUnordered(
                AT_ONCE,
                first ->
                    transactions.run(
                        name + first,
                        tx -> {
                          IntStream.range(first, Math.min(all, first + IN_ONE_TRANSACTION))
                              .forEach(id -> step.apply(tx, "id-" + id));
                          return CompletableFuture.completedFuture(true);
                        }))
            .run(system));
    return "done";
  }

  private int progress(String name, int first) {
    if (first % 20_000 == 0) {
      system.log().warn("{} has reached {}", name, first);
    }
    return first;
  }

  private static Set<String> ids(Function<String, CompletionStage<Page<List<String>>>> pages) {
    Set<String> ids = new HashSet<>();
    Optional<String> from = Optional.of("");
    while (from.isPresent()) {
      Page<List<String>> page = await(pages.apply(from.get()));
      page.items().forEach(id -> require(ids.add(id), id + " is listed twice"));
      from = page.next();
    }
    return ids;
  }

  private static String heap() {
    System.gc();
    Runtime jvm = Runtime.getRuntime();
    return ((jvm.totalMemory() - jvm.freeMemory()) >> 20) + " MB of live heap";
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
