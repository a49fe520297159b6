package dev.troupe.company.faults;

import dev.troupe.testing.Await;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.History.Operation;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.judge.Serializability.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Clients whose transactions append to lists and read them, through different nodes, and the
 * history of what they were told. A transaction without an answer may have happened.
 */
final class Appenders {
  private static final int LISTS_IN_USE = 8;

  /** After so many elements a new list replaces the oldest, so that all stay short. */
  private static final int ELEMENTS = 100;

  private static final Duration BETWEEN = Duration.ofMillis(15);
  private static final Duration AFTER_A_FAILURE = Duration.ofMillis(50);
  private static final int LIMIT_MILLIS = 20_000;

  private final Trio trio;
  private final History history = new History();
  private final long start = System.nanoTime();
  private final AtomicLong elements = new AtomicLong();
  private final AtomicInteger answered = new AtomicInteger();
  private final AtomicInteger unanswered = new AtomicInteger();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private volatile boolean stopping;

  Appenders(Trio trio, int count) {
    this.trio = trio;
    for (int i = 0; i < count; i++) {
      int number = i;
      clients.add(CompletableFuture.runAsync(() -> work(number), Appenders::inBackground));
    }
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "appender");
    thread.setDaemon(true);
    thread.start();
  }

  /** Ends the clients, and reads all lists once more; the history is whole then. */
  History stop() throws Exception {
    stopping = true;
    for (CompletableFuture<Void> client : clients) {
      client.get(1, TimeUnit.MINUTES);
    }
    try (Jedis connection = connect(0)) {
      run(
          connection,
          "reader",
          IntStream.range(0, oldestList() + LISTS_IN_USE)
              .<Step>mapToObj(list -> new Read("list" + list))
              .toList());
    }
    return history;
  }

  int answered() {
    return answered.get();
  }

  @Override
  public String toString() {
    return answered + " transactions on lists answered, " + unanswered + " not";
  }

  private Jedis connect(int node) {
    return new Jedis("127.0.0.1", trio.redisPort(node), LIMIT_MILLIS);
  }

  private void work(int number) {
    Random random = new Random(number);
    for (int node = number; !stopping; node++) {
      try (Jedis connection = connect(node % Trio.NODES)) {
        connection.ping();
        while (!stopping) {
          run(
              connection,
              "appender" + number,
              Stream.generate(() -> anyStep(random)).limit(random.nextInt(1, 5)).toList());
          Await.pause(BETWEEN);
        }
      } catch (JedisException lost) {
        Await.pause(AFTER_A_FAILURE);
      }
    }
  }

  private int oldestList() {
    return (int) (elements.get() / ELEMENTS);
  }

  private Step anyStep(Random random) {
    String key = "list" + (oldestList() + random.nextInt(LISTS_IN_USE));
    return random.nextInt(5) < 3 ? new Append(key, elements.incrementAndGet()) : new Read(key);
  }

  private void run(Jedis connection, String client, List<Step> steps) {
    Operation operation;
    synchronized (history) {
      operation = history.invoke(client, "", new Transaction(steps), System.nanoTime() - start);
    }
    unanswered.incrementAndGet();
    var multi = connection.multi();
    List<Response<String>> reads = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Append append) {
        multi.append(append.key(), " " + append.element());
      } else {
        reads.add(multi.get(step.key()));
      }
    }
    multi.exec();
    List<List<Long>> found = reads.stream().map(read -> elementsOf(read.get())).toList();
    synchronized (history) {
      operation.ok(found, System.nanoTime() - start);
    }
    unanswered.decrementAndGet();
    answered.incrementAndGet();
  }

  private static List<Long> elementsOf(String value) {
    return value == null
        ? List.of()
        : Stream.of(value.strip().split(" ", -1)).map(Long::valueOf).toList();
  }
}
