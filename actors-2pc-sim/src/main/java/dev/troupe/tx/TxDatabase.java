package dev.troupe.tx;

import dev.troupe.testkit.judge.BankJudge.Transfer;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.tx.sim.Database;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The load as {@link Transactions}. The bits of the seed choose the settings. */
public final class TxDatabase implements Database {
  private final TxWorld world;

  /** For each attempt that has enlisted the resource, whether it has committed, where known. */
  private final Map<TxId, Boolean> enlisted = new TreeMap<>();

  public TxDatabase(long seed, String replay) {
    String settings =
        ((seed & 2) == 0 ? "" : TxWorld.ON_GROUP)
            + ((seed & 4) == 0 ? "" : "troupe.tx.concurrency = optimistic\n")
            + ((seed & 8) == 0 ? "" : "troupe.tx.deadlocks = detect\n")
            + ((seed & 16) == 0
                ? ""
                : "troupe.tx { kept-outcomes = 1, old-version-bytes = 600 }\n");
    world =
        new TxWorld(
            seed,
            replay,
            settings
                + "troupe.tx { time-limit = 1s, vote-timeout = 500ms, max-transactions = 12 }");
    world.resource.failing = 0.05;
    world.carries =
        sent -> {
          if (world.sim.random().nextInt(50) == 0) {
            world.sim.schedule(
                Duration.ofMillis(world.sim.random().nextInt(1_500)), () -> world.repeat(sent));
          }
          return true;
        };
  }

  @Override
  public World world() {
    return world;
  }

  private Site siteOf(String key) {
    return key.charAt(1) % 2 == 0 ? world.a : world.b;
  }

  @Override
  public CompletionStage<Boolean> transfer(String node, Transfer transfer) {
    boolean withResource = world.sim.random().nextInt(3) == 0;
    ArrayDeque<TxId> attempts = new ArrayDeque<>();
    Function<Transaction, CompletionStage<Boolean>> body =
        tx -> {
          if (!withResource) {
            return move(tx, transfer);
          }
          attempts.forEach(earlier -> enlisted.put(earlier, false));
          attempts.add(tx.id());
          return tx.enlist(world.outside).thenCompose(done -> move(tx, transfer));
        };
    return world
        .client(node, client -> client.run(body))
        .whenComplete(
            (moved, failure) -> {
              if (!attempts.isEmpty()
                  && (failure == null || !mayHaveHappened(failure.getCause()).orElse(true))) {
                enlisted.put(attempts.getLast(), failure == null);
              }
            });
  }

  private CompletionStage<Boolean> move(Transaction tx, Transfer transfer) {
    return tx.getForUpdate(siteOf(transfer.from()), transfer.from())
        .thenCombine(
            tx.get(siteOf(transfer.to()), transfer.to()),
            (from, to) -> {
              long left = Database.balance(TxWorld.text(from)) - transfer.amount();
              if (left >= 0) {
                set(tx, transfer.from(), left);
                set(tx, transfer.to(), Database.balance(TxWorld.text(to)) + transfer.amount());
              }
              return left >= 0;
            });
  }

  private void set(Transaction tx, String account, long balance) {
    if (balance == OPENING) {
      tx.delete(siteOf(account), account);
    } else {
      tx.put(siteOf(account), account, TxWorld.bytes(balance));
    }
  }

  @Override
  public CompletionStage<List<String>> accounts(String node) {
    return either(
        node,
        true,
        reads ->
            reads
                .scan(world.a, "a", "b")
                .thenCompose(
                    some ->
                        reads
                            .scan(world.b, "a", "b")
                            .thenAccept(more -> some.putAll(more))
                            .thenApply(done -> some))
                .thenApply(
                    rows ->
                        ACCOUNTS.stream()
                            .map(key -> TxWorld.text(Optional.ofNullable(rows.get(key))))
                            .toList()));
  }

  @Override
  public CompletionStage<List<String>> run(String node, List<Step> steps) {
    return either(
        node, steps.stream().noneMatch(Append.class::isInstance), reads -> play(reads, steps));
  }

  private CompletionStage<List<String>> play(Reads reads, List<Step> steps) {
    List<String> found = new ArrayList<>();
    CompletionStage<Void> done = CompletableFuture.completedFuture(null);
    for (Step step : steps) {
      Site site = siteOf(step.key());
      Consumer<String> use =
          step instanceof Append append
              ? old ->
                  ((Transaction) reads)
                      .put(site, step.key(), TxWorld.bytes(old + append.element() + " "))
              : found::add;
      done =
          done.thenCompose(before -> reads.get(site, step.key()))
              .thenApply(TxWorld::text)
              .thenAccept(use);
    }
    return done.thenApply(all -> found);
  }

  private <T> CompletionStage<T> either(
      String node, boolean readOnly, Function<Reads, CompletionStage<T>> body) {
    boolean snapshot = readOnly && world.sim.random().nextInt(3) > 0;
    return world.client(node, client -> snapshot ? client.read(body) : client.run(body::apply));
  }

  @Override
  public Optional<Boolean> mayHaveHappened(Throwable failure) {
    return failure instanceof TxException typed
        ? Optional.of(typed.reason() == TxException.Reason.UNKNOWN_OUTCOME)
        : Optional.empty();
  }

  @Override
  public void operate() {
    world.ledgers.load(Duration.ofMillis(400));
    world.ledgers.load(Duration.ofMillis(400));
  }

  @Override
  public void settle() {
    SimResource resource = world.resource;
    world.sim.runUntil(
        "the resource ends all its work",
        () -> resource.working.isEmpty() && resource.prepared.isEmpty(),
        World.LIMIT);
    enlisted.forEach(
        (id, committed) ->
            world.require(
                resource.committed.contains(id) == committed,
                "the resource does as the client was told",
                id));
    world.ledgers.settle();
    world.awaitNothingInDoubt();
  }
}
