package dev.troupe.tx;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.tx.SimXaDatabase.Branch;
import dev.troupe.tx.SimXaDatabase.Manager;
import dev.troupe.tx.SimXaDatabase.Memory;
import dev.troupe.tx.coordinator.TransactionCoordinator;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Forget;
import dev.troupe.tx.protocol.TxMessage.Report;
import dev.troupe.tx.resource.ResourceManager;
import dev.troupe.tx.sim.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Two applications, each with a site "ledger" in one {@link SimXaDatabase}, and the rules for them.
 * That on c1 has the world's coordinator; that on n3 has one of its own.
 */
final class Ledgers {
  static final String NAME = "ledger";

  private static final String SECOND = "n3";
  private static final Config PLAIN_JOURNAL =
      ConfigFactory.parseString("troupe.tx { journal-plugin = \"\", snapshot-plugin = \"\" }");

  /** One incarnation of an application. */
  private record Application(
      Manager manager, Site coordinator, XaDatabase database, Transactions client) {}

  private final TxWorld world;
  private final SimXaDatabase database;
  private final Map<String, Application> applications = new TreeMap<>();
  private final Set<TxId> commits = new TreeSet<>();

  /** The heuristic outcomes that a coordinator has said to be on record. */
  private final Set<TxId> recorded = new TreeSet<>();

  Ledgers(TxWorld world, Memory memory) {
    this.world = world;
    this.database = new SimXaDatabase(world, memory);
    database.onForget =
        branch ->
            world.require(
                branch.committed == commits.contains(branch.id) || recorded.contains(branch.id),
                "a database forgets a heuristic outcome only when it is on record",
                branch.id);
  }

  void start(ActorContext<?> root, String node, TxSetup usual) {
    if (!node.equals(TxWorld.CLIENT) && !node.equals(SECOND)) {
      return;
    }
    ActorSystem<?> system = root.getSystem();
    TxSetup setup = usual;
    if (node.equals(SECOND)) {
      TxSettings settings = TxSettings.of(PLAIN_JOURNAL.withFallback(system.settings().config()));
      Site own = TxWorld.site("second", List.of(node));
      setup = new TxSetup(settings, usual.network(), usual.clock(), usual.random(), own);
      root.spawnAnonymous(TransactionCoordinator.create(setup));
    }
    Application last = applications.get(node);
    Manager manager = new Manager(node, last == null ? 1 : last.manager().incarnation() + 1);
    Site site = TxWorld.site(NAME, List.of(node));
    XaDatabase xa = new XaDatabase(site, database.sourceFor(manager), system.executionContext());
    root.spawnAnonymous(ResourceManager.create(setup, site, new Slow(xa, system, world)));
    applications.put(
        node,
        new Application(
            manager,
            setup.coordinator(),
            xa,
            Transactions.connect(system, setup, world.bodyThreads, node)));
  }

  /** Lets each application run a transaction soon. */
  void load(Duration within) {
    for (String node : applications.keySet()) {
      Duration delay = Duration.ofMillis(world.sim.random().nextLong(within.toMillis()));
      boolean givesUp = world.sim.random().nextInt(5) == 0;
      world.sim.schedule(delay, () -> run(node, givesUp));
    }
  }

  private CompletionStage<Boolean> run(String node, boolean givesUp) {
    return world.on(
        node,
        () -> {
          Application there = applications.get(node);
          return there
              .client()
              .commitBlocking(
                  tx -> {
                    there.database().execute(tx, connection -> true);
                    if (givesUp) {
                      throw new CancellationException();
                    }
                    return tx.id();
                  })
              .thenApply(this::judge);
        });
  }

  private boolean judge(TxResult<TxId> result) {
    Branch branch = database.branches.get(result.value());
    world.count(result.pending().isEmpty() ? "commits confirmed" : "commits pending");
    world.require(
        !result.pending().isEmpty()
            || Objects.equals(branch.committed, true)
            || cannotBeKnown(branch),
        "a transaction completes when its database has committed, or names it",
        result);
    return true;
  }

  void see(TxMessage message) {
    if (message instanceof Commit commit) {
      commits.add(commit.id());
    } else if (message instanceof Forget forget && recorded.add(forget.id())) {
      world.count("heuristic outcomes");
    } else if (message instanceof Report report && report.outcome().site().equals(NAME)) {
      Branch branch = database.branches.get(report.outcome().id());
      boolean knownHarmless =
          branch.byHand
              && database.memory != Memory.NONE
              && branch.committed
              && report.outcome().committed();
      world.require(branch.byHand && !knownHarmless, "no false alarm", report.outcome());
    } else if (message instanceof Ack ack && ack.participant().equals(NAME)) {
      Branch branch = database.branches.get(ack.id());
      world.require(
          branch.committed != null
              && (branch.committed || recorded.contains(ack.id()) || cannotBeKnown(branch)),
          "a branch has committed, or its heuristic outcome is on record",
          ack);
    }
  }

  /** Plain XA does not tell a rollback by hand from a commit whose answer is lost. */
  private boolean cannotBeKnown(Branch branch) {
    return database.memory == Memory.NONE
        && branch.byHand
        && (branch.commitUnanswered
            || !branch.seenBy.equals(applications.get(branch.seenBy.name()).manager()));
  }

  void settle() {
    for (String node : applications.keySet()) {
      world.until("a pool has a connection again", () -> run(node, false), done -> true);
    }
    BooleanSupplier ended = () -> database.branches.values().stream().noneMatch(one -> one.listed);
    world.sim.runUntil("no branch stays prepared", ended, World.LIMIT);
    for (Branch branch : database.branches.values()) {
      world.require(
          branch.byHand || branch.committed == commits.contains(branch.id),
          "a branch ends as it was decided",
          branch.id);
    }
    for (String node : applications.keySet()) {
      List<TxId> own =
          recorded.stream()
              .filter(database.branches::containsKey)
              .filter(id -> database.branches.get(id).seenBy.name().equals(node))
              .toList();
      world.until(
          "a heuristic outcome stays until it is dismissed",
          () -> world.on(node, () -> heuristicOutcomes(applications.get(node))),
          kept -> kept.stream().map(HeuristicOutcome::id).toList().containsAll(own));
    }
  }

  private static CompletionStage<List<HeuristicOutcome>> heuristicOutcomes(Application there) {
    return there.client().heuristicOutcomes(there.coordinator());
  }

  /** The answers come late, so that crashes and other calls come between. */
  private record Slow(Resource real, ActorSystem<?> system, World world) implements Resource {
    @Override
    public void begin(TxId id) {
      real.begin(id);
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return late(real.prepare(id));
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      return late(real.commit(id));
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return late(real.abort(id));
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return late(late(real.recover()));
    }

    private <T> CompletionStage<T> late(CompletionStage<T> answer) {
      CompletableFuture<Void> due = new CompletableFuture<>();
      Duration delay = Duration.ofMillis(world.sim.random().nextInt(1, 100));
      system.scheduler().scheduleOnce(delay, () -> due.complete(null), system.executionContext());
      return due.thenCompose(now -> answer);
    }
  }
}
