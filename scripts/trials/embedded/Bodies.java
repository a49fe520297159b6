import static java.util.concurrent.CompletableFuture.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.tx.Entities;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.TxNode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Transfers from a table to a table and to an entity. None commits half, and right ones commit. */
final class Bodies {
  private static final int RUNS = 20;
  private static TxNode node;
  private static Entities<Long, Long> accounts;
  private static int keys;

  record Transfer(Transaction tx, String key, boolean toEntity) {
    CompletableFuture<Void> debit() {
      Site north = node.table("north");
      return tx.getForUpdate(north, key)
          .thenAccept(old -> tx.put(north, key, new byte[1]))
          .toCompletableFuture();
    }

    CompletableFuture<?> read() {
      return (toEntity ? accounts.read(tx, key) : tx.getForUpdate(node.table("south"), key))
          .toCompletableFuture();
    }

    Mono<?> mono() {
      return Mono.fromCompletionStage(read());
    }

    void credit() {
      if (toEntity) {
        accounts.change(tx, key, 1L).whenComplete((sum, failure) -> {});
      } else {
        tx.put(node.table("south"), key, new byte[1]);
      }
    }

    void refuse() {
      throw new IllegalStateException("no credit");
    }
  }

  public static void main(String[] args) {
    var system = App.start("");
    node = TxNode.get(system);
    accounts = ShardedEntities.init(system, "account", id -> 0L, Long::sum);
    Duration moment = Duration.ofMillis(20);

    slip("thenAccept", it -> it.read().thenAccept(old -> it.credit()));
    slip("a future that fails", it -> it.read().thenRun(it::refuse).toCompletableFuture());
    slip("allOf, async", it -> allOf(it.read()).thenRunAsync(it::credit));
    slip("allOf that fails", it -> allOf(it.read()).thenRun(it::refuse));
    slip("subscribe, late", it -> it.mono().delayElement(moment).subscribe(old -> it.credit()));
    slip("subscribe that fails", it -> it.mono().subscribe(old -> it.refuse()));
    slip("a fold", it -> completedFuture(0).thenCompose(none -> it.read()).thenRun(it::refuse));
    play("all in Reactor, subscribe", false, it ->
        Mono.fromFuture(it.debit())
            .doOnSuccess(done -> it.mono().subscribe(old -> it.refuse()))
            .toFuture());
    play("a zip that cancels", false, it ->
        Mono.zip(Mono.fromFuture(it.debit()), it.mono().doOnNext(old -> it.credit())).toFuture());
    play("allOf behind an async step", false, it ->
        it.debit().thenRunAsync(() -> allOf(it.read()).thenRun(it::refuse)));
    play("allOf before an async step", false, it -> {
      allOf(it.read()).thenRun(it::refuse);
      return it.debit().thenComposeAsync(done -> it.debit());
    });

    play("allOf", true, it -> allOf(it.debit(), it.read()).thenRunAsync(it::credit));
    play("an unused read", true, it -> it.debit().thenRun(it::credit).thenRun(it::read));
    play("a handled failure", true, it ->
        allOf(it.read().thenRun(it::refuse), it.debit())
            .exceptionally(failure -> null)
            .thenRun(it::credit));
    play("Reactor", true, it ->
        Mono.fromFuture(it.debit())
            .then(Flux.range(0, 4).flatMap(n -> it.mono()).delayElements(Duration.ZERO).last())
            .doOnNext(old -> it.credit())
            .toFuture());
    play("join", true, it -> completedFuture(it.debit().join()).thenRun(it::credit));
    play("join in an async step", true, it ->
        it.read().thenRunAsync(() -> it.debit().join()).thenRun(it::credit));
    play("join on its own thread", true, it ->
        CompletableFuture.runAsync(() -> it.debit().join()).thenRun(it::credit));
    manyCalls();
    lateCredit();
    App.stop(system);
  }

  private static void manyCalls() {
    var all = node.transactions().run(tx ->
        allOf(IntStream.range(0, 5_000)
            .mapToObj(n -> new Transfer(tx, "many" + n, false).debit())
            .toArray(CompletableFuture<?>[]::new)));
    var rows = all.thenCompose(done ->
        node.transactions().read(reads -> reads.scan(node.table("north"), "m", "n")));
    String count = App.outcome(rows.thenApply(Map::size));
    App.judge(count.equals("5000"), "an allOf of 5000 debits: " + count);
  }

  private static void lateCredit() {
    CompletableFuture<Void> approval = new CompletableFuture<>();
    App.await(node.transactions().run(tx -> {
      Transfer transfer = new Transfer(tx, "late", false);
      approval.thenRun(transfer::credit);
      return transfer.debit();
    }));
    approval.complete(null);
    var shown = App.await(node.transactions().heuristicOutcomes(node.coordinator()));
    App.judge(shown.size() == 1, "a credit after the commit: " + shown);
  }

  private static void slip(String name, Consumer<Transfer> credit) {
    play(name + ", after the debit", false, it -> it.debit().thenRun(() -> credit.accept(it)));
    play(name + ", before it", false, it -> {
      credit.accept(it);
      return it.debit();
    });
  }

  private static <T> void play(
      String name, boolean right, Function<Transfer, CompletionStage<T>> body) {
    Map<String, Integer> counts = new TreeMap<>();
    for (int run = 0; run < RUNS; run++) {
      String key = "k" + keys++;
      boolean toEntity = run % 2 == 1;
      String outcome =
          App.outcome(node.transactions().run(tx -> body.apply(new Transfer(tx, key, toEntity))));
      long halves = rows("north", key) + (toEntity ? balance(key) : rows("south", key));
      boolean failed = outcome.startsWith("fails");
      counts.merge(halves != (failed ? 0 : 2) ? "half" : failed ? "aborted" : "whole", 1, Integer::sum);
    }
    App.judge(
        !counts.containsKey("half") && !(right && counts.containsKey("aborted")),
        (right ? "right: " : "slip: ") + name + " " + counts);
  }

  private static long rows(String table, String key) {
    return App.await(node.transactions().read(it -> it.get(node.table(table), key))).stream().count();
  }

  private static long balance(String key) {
    return App.await(node.transactions().run(tx -> accounts.read(tx, key)));
  }
}
