package dev.troupe.tx.sim;

import dev.troupe.testkit.judge.BankJudge;
import dev.troupe.testkit.judge.BankJudge.Transfer;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Serializability;
import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Bank transfers and list appends at any node, with their histories. */
final class Load {
  private final Database database;
  private final World world;
  private final Sim sim;
  private final History bank = new History();
  private final History lists = new History();
  private long elements;
  private int answers;

  Load(Database database) {
    this.database = database;
    this.world = database.world();
    this.sim = world.sim;
  }

  void steps() {
    SimNode node = sim.anyNode();
    for (int left = database.callsAtOnce(); left > 0; left--) {
      step(node);
    }
  }

  private void step(SimNode node) {
    if (!node.isUp()) {
      return;
    }
    switch (sim.random().nextInt(7)) {
      case 0, 1 -> transfer(node.name());
      case 2 -> audit(node.name());
      case 3 -> readLists(node.name());
      default ->
          run(
              node.name(),
              Stream.generate(this::anyStep).limit(sim.random().nextInt(1, 4)).toList());
    }
  }

  private Step anyStep() {
    String key = Database.LISTS.get(sim.random().nextInt(Database.LISTS.size()));
    return sim.random().nextInt(5) < 3 ? new Append(key, ++elements) : new Read(key);
  }

  private void transfer(String node) {
    List<String> accounts = new ArrayList<>(Database.ACCOUNTS);
    String from = accounts.remove(sim.random().nextInt(accounts.size()));
    Transfer transfer =
        new Transfer(
            from, accounts.get(sim.random().nextInt(accounts.size())), sim.random().nextInt(1, 3));
    record(bank, node, transfer, database.transfer(node, transfer))
        .thenAccept(moved -> world.count(moved ? "transfers" : "transfers refused"));
  }

  private CompletionStage<Map<String, Long>> audit(String node) {
    return record(
        bank, node, new BankJudge.ReadAll(), database.accounts(node).thenApply(Load::balances));
  }

  private static Map<String, Long> balances(List<String> values) {
    Map<String, Long> balances = new TreeMap<>();
    values.forEach(
        value -> balances.put(Database.ACCOUNTS.get(balances.size()), Database.balance(value)));
    return balances;
  }

  private CompletionStage<List<List<Long>>> readLists(String node) {
    return run(node, Database.LISTS.stream().<Step>map(Read::new).toList());
  }

  private CompletionStage<List<List<Long>>> run(String node, List<Step> steps) {
    return record(
        lists,
        node,
        new Serializability.Transaction(steps),
        database
            .run(node, steps)
            .thenApply(values -> values.stream().map(Load::elements).toList()));
  }

  private static List<Long> elements(String value) {
    return value.isEmpty()
        ? List.of()
        : Stream.of(value.strip().split(" ", -1)).map(Long::valueOf).toList();
  }

  private <T> CompletionStage<T> record(
      History history, String node, Object input, CompletionStage<T> result) {
    History.Operation operation = history.invoke(node, "", input, sim.now().toNanos());
    return result.whenComplete(
        (answer, failure) -> {
          if (failure == null) {
            answers++;
            operation.ok(answer, sim.now().toNanos());
            return;
          }
          Optional<Boolean> perhaps = database.mayHaveHappened(failure.getCause());
          world.require(perhaps.isPresent(), "failures are typed", failure);
          if (perhaps.orElse(true)) {
            world.count("unknown outcomes");
          } else {
            operation.failed(sim.now().toNanos());
          }
        });
  }

  /** In the quiet end each node writes all lists, and reads everything. */
  void finish() {
    for (SimNode node : sim.nodes()) {
      world.until(
          "each node commits again",
          () ->
              run(
                  node.name(),
                  Database.LISTS.stream().<Step>map(key -> new Append(key, ++elements)).toList()),
          any -> true);
    }
    database.settle();
    world.until(
        "all can be read", () -> audit("n1").thenCompose(all -> readLists("n2")), any -> true);
    BankJudge judge = new BankJudge(balances(Collections.nCopies(Database.ACCOUNTS.size(), "")), 0);
    judge.violation(bank).ifPresent(wrong -> sim.found("the bank keeps its money", wrong));
    Serializability.violation(lists, true)
        .ifPresent(wrong -> sim.found("strict serializability", wrong));
    sim.runFor(Duration.ofMillis(200)); // a finding ends the run at the next step
  }

  CountedReport report() {
    return CountedReport.of(
        sim,
        bank.size() + lists.size(),
        answers,
        group -> group.startsWith("load"),
        world.counts());
  }
}
