package dev.troupe.tx;

import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.judge.BankJudge.Transfer;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.sim.JournalStalls;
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
import org.apache.pekko.annotation.InternalApi;

/** The load as {@link Transactions}. The bits of the seed choose the settings. */
@InternalApi
public final class TxDatabase implements Database {
  private static final List<String> ENTITIES = List.of("a2", "a3", "l3");

  private final TxWorld world;
  private final boolean withEntities;

  /** For each attempt that has enlisted the resource, whether it has committed, where known. */
  private final Map<TxId, Boolean> enlisted = new TreeMap<>();

  public TxDatabase(long seed, String replay) {
    String settings =
        ((seed & 2) == 0 ? "" : TxWorld.ON_GROUP)
            + ((seed & 4) == 0 ? "" : "troupe.tx.concurrency = optimistic\n")
            + ((seed & 8) == 0 ? "" : "troupe.tx.deadlocks = detect\n")
            + ((seed & 16) == 0 ? "" : "troupe.tx { kept-outcomes = 1, old-version-bytes = 600 }\n")
            + ((seed & 192) == 192 ? "troupe.hold-cluster-version = on\n" : "");
    world =
        new TxWorld(
            seed,
            replay,
            settings
                + JournalStalls.SMALL_STASH
                + "troupe.tx { time-limit = 1s, vote-timeout = 500ms, max-transactions = 12 }");
    withEntities = world.onGroup && (seed & 32) == 0;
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

  @Override
  public Optional<JournalStalls> stalls() {
    List<String> actors =
        List.of(
            Site.actor(world.coordinator.name()), Site.actor(world.a.name()), SimRegions.REGION);
    return Optional.of(
        new JournalStalls(world.sim, SimulatedGroup.MEMBERS, actors, JournalStalls.SMALL_FLOOD));
  }

  private Site siteOf(String key) {
    return key.charAt(1) % 2 == 0 ? world.a : world.b;
  }

  private boolean isEntity(String key) {
    return withEntities && ENTITIES.contains(key);
  }

  @Override
  public CompletionStage<Boolean> transfer(String node, Transfer transfer) {
    boolean withResource = world.sim.random().nextInt(3) == 0;
    if (!withResource && world.sim.random().nextInt(3) == 0) {
      return world.client(node, client -> client.runBlocking(tx -> move(node, tx, transfer)));
    }
    ArrayDeque<TxId> attempts = new ArrayDeque<>();
    Function<Transaction, CompletionStage<Boolean>> body =
        tx -> {
          if (!withResource) {
            return move(node, tx, transfer);
          }
          attempts.forEach(earlier -> enlisted.put(earlier, false));
          attempts.add(tx.id());
          if (withEntities) { // an entity that nobody uses again, and for which the body does not
            // wait
            world.sharding.on(node).change(tx, tx.id().toString(), "x");
          }
          return tx.enlist(world.outside).thenCompose(done -> move(node, tx, transfer));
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

  private boolean move(String node, BlockingTransaction tx, Transfer transfer) {
    return add(node, tx, transfer.from(), -transfer.amount())
        && add(node, tx, transfer.to(), transfer.amount());
  }

  /** An entity refuses to go below nothing, which has to undo the credit. */
  private CompletionStage<Boolean> move(String node, Transaction tx, Transfer transfer) {
    Entities<String, String> entities = world.sharding.on(node);
    String credit = "+" + transfer.amount();
    if (isEntity(transfer.from())) {
      CompletionStage<?> credited =
          isEntity(transfer.to())
              ? entities.change(tx, transfer.to(), credit)
              : add(tx, transfer.to(), transfer.amount());
      return entities
          .change(tx, transfer.from(), "-" + transfer.amount())
          .thenCombine(credited, (from, to) -> true);
    } else if (isEntity(transfer.to())) {
      return add(tx, transfer.from(), -transfer.amount())
          .thenCompose(
              enough ->
                  enough
                      ? entities.change(tx, transfer.to(), credit).thenApply(to -> true)
                      : CompletableFuture.completedFuture(false));
    } else if (tx.id().random() % 4 == 0) { // a body that does not return its credit's stage
      return add(tx, transfer.from(), -transfer.amount())
          .thenApply(
              enough -> {
                if (enough) {
                  add(tx, transfer.to(), transfer.amount());
                }
                return enough;
              });
    }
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

  private boolean add(String node, BlockingTransaction tx, String account, long amount) {
    if (isEntity(account)) {
      world.sharding.on(node).change(tx, account, (amount < 0 ? "" : "+") + amount);
      return true;
    }
    long next = Database.balance(TxWorld.text(tx.getForUpdate(siteOf(account), account))) + amount;
    if (next >= 0) {
      tx.put(siteOf(account), account, TxWorld.bytes(next));
    }
    return next >= 0;
  }

  private CompletionStage<Boolean> add(Transaction tx, String account, long amount) {
    return tx.getForUpdate(siteOf(account), account)
        .thenApply(
            old -> {
              long next = Database.balance(TxWorld.text(old)) + amount;
              if (next >= 0) {
                set(tx, account, next);
              }
              return next >= 0;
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
    if (withEntities) {
      return run(node, ACCOUNTS.stream().<Step>map(Read::new).toList());
    }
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
    boolean snapshot =
        steps.stream().noneMatch(step -> step instanceof Append || isEntity(step.key()));
    return either(node, snapshot, reads -> play(node, reads, steps));
  }

  private CompletionStage<List<String>> play(String node, Reads reads, List<Step> steps) {
    List<String> found = new ArrayList<>();
    CompletionStage<Void> done = CompletableFuture.completedFuture(null);
    for (Step step : steps) {
      if (isEntity(step.key())) {
        done = done.thenCompose(before -> playAtEntity(node, (Transaction) reads, step, found));
        continue;
      }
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

  private CompletionStage<Void> playAtEntity(
      String node, Transaction tx, Step step, List<String> found) {
    Entities<String, String> entities = world.sharding.on(node);
    return step instanceof Append append
        ? entities.change(tx, step.key(), append.element() + " ").thenRun(() -> {})
        : entities.read(tx, step.key()).thenAccept(found::add);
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
    world.giveHints();
    if (withEntities) {
      world.sharding.disturb(Duration.ofMillis(400));
    }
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
    if (withEntities) {
      world.sharding.awaitDecisions();
      new TreeMap<>(enlisted).forEach(this::judgeEntityOf);
    }
    world.ledgers.settle();
    world.awaitNothingInDoubt();
  }

  private void judgeEntityOf(TxId id, boolean committed) {
    String state =
        world.until(
            "an entity can be read",
            () ->
                world.client(
                    TxWorld.CLIENT,
                    client ->
                        client.run(
                            tx -> world.sharding.on(TxWorld.CLIENT).read(tx, id.toString()))),
            any -> true);
    world.require(state.equals(committed ? "x" : ""), "an entity does as the client was told", id);
  }
}
