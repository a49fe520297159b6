package dev.troupe.company.stored;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.troupe.cluster.ClusterRaft;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.KryoModule;
import dev.troupe.kryo.KryoTable;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.tx.Entities;
import dev.troupe.tx.Resource;
import dev.troupe.tx.ShardedEntities;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transaction;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * An application of one member that embeds a typed Raft actor with timers, entities and a table. It
 * is compiled against a release to write its folder, so it uses only what the manual shows.
 */
public final class BoxOffice implements AutoCloseable {
  /** The sale whose commit the printer has not acknowledged at the kill. */
  static final String DECIDED = "decided";

  /** The sale on which the printer has not voted at the kill. */
  static final String UNDECIDED = "undecided";

  /** Longer than a release takes to write the folder, so that these timers are due after it. */
  private static final Duration SOON = Duration.ofMinutes(3);

  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final String SETTINGS =
      """
      include "troupe-cluster"
      troupe.cluster { data = %1$s, voters.n1 = "127.0.0.1:%2$s" }
      troupe.tx { tables = [sales], time-limit = 60s }
      troupe.kryo.modules.box-office = "dev.troupe.company.stored.BoxOffice$Ids"
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %2$s }
      pekko.cluster.seed-nodes = ["pekko://office@127.0.0.1:%2$s"]
      pekko.cluster.sharding.number-of-shards = 3
      """;

  /** The names of the timers that have fired, and how often the repeating one has. */
  record Alarms(List<String> fired, long ticks) implements KryoMessage {
    Alarms with(String name) {
      List<String> more = new ArrayList<>(fired);
      more.add(name);
      return new Alarms(more, ticks);
    }
  }

  record Start(String name, Duration delay) implements RaftRequest<Boolean>, KryoMessage {}

  record Cancel(String name) implements RaftRequest<Boolean>, KryoMessage {}

  record Fire(String name) implements RaftRequest<Boolean>, KryoMessage {}

  record StartTicking() implements RaftRequest<Boolean>, KryoMessage {}

  record Tick() implements RaftRequest<Boolean>, KryoMessage {}

  record Read() implements RaftRequest<Alarms>, KryoMessage {}

  /** An entity's state and its change. An empty name stands for a free seat. */
  record Buyer(String name) implements KryoMessage {}

  /** The ids of the stored classes. */
  public static final class Ids implements KryoModule {
    @Override
    public int firstId() {
      return 9870;
    }

    @Override
    public int lastId() {
      return 9879;
    }

    @Override
    public void register(KryoTable table) {
      table.add(9870, Alarms.class);
      table.add(9871, Start.class);
      table.add(9872, Cancel.class);
      table.add(9873, Fire.class);
      table.add(9874, StartTicking.class);
      table.add(9875, Tick.class);
      table.add(9876, Read.class);
      table.add(9877, Buyer.class);
    }
  }

  private static final RaftBehavior<Alarms> ALARMS =
      RaftBehavior.of("alarms", new Alarms(List.of(), 0))
          .onCommand(
              Start.class,
              (alarms, start) ->
                  RaftEffect.of(alarms, true)
                      .startSingleTimer(start.name(), new Fire(start.name()), start.delay()))
          .onCommand(
              Cancel.class,
              (alarms, cancel) -> RaftEffect.of(alarms, true).cancelTimer(cancel.name()))
          .onCommand(Fire.class, (alarms, fire) -> RaftEffect.of(alarms.with(fire.name()), true))
          .onCommand(
              StartTicking.class,
              (alarms, start) ->
                  RaftEffect.of(alarms, true)
                      .startTimerWithFixedDelay("tick", new Tick(), Duration.ofSeconds(1)))
          .onCommand(
              Tick.class,
              (alarms, tick) -> RaftEffect.of(new Alarms(alarms.fired(), alarms.ticks() + 1), true))
          .onQuery(Read.class, (alarms, read) -> alarms);

  private final ActorSystem<Void> system;
  private final RaftRef alarms;
  private final Entities<Buyer, Buyer> seats;
  private final TxNode node;

  BoxOffice(Path data, int port) {
    String settings = SETTINGS.formatted(ConfigUtil.quoteString(data.toString()), port);
    system =
        ActorSystem.create(
            Behaviors.empty(), "office", ConfigFactory.load(ConfigFactory.parseString(settings)));
    alarms = ClusterRaft.get(system).init(ALARMS);
    seats = ShardedEntities.init(system, "seat", id -> new Buyer(""), (seat, buyer) -> buyer);
    node = TxNode.get(system);
  }

  /**
   * Writes a round, stops in order, writes another, and halts with two transactions in flight.
   * Takes the data folder, a port, a file for the id of the decided transaction, and the rounds.
   */
  public static void main(String[] arguments) throws Exception {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace(System.err);
              Runtime.getRuntime().halt(1);
            });
    Path data = Path.of(arguments[0]);
    int port = Integer.parseInt(arguments[1]);
    try (BoxOffice office = new BoxOffice(data, port)) {
      office.write(arguments[3]);
      await(office.alarms.ask(new StartTicking(), LIMIT));
    }
    BoxOffice office = new BoxOffice(data, port);
    office.write(arguments[4]);
    office.leaveUnfinished(Path.of(arguments[2]));
    if (!office.alarms().fired().isEmpty()) {
      throw new IllegalStateException("a timer has fired before the kill");
    }
    Runtime.getRuntime().halt(0);
  }

  /** Sells a seat, and starts a timer that is due soon, a distant one and a cancelled one. */
  private void write(String round) throws Exception {
    await(alarms.ask(new Start(round, SOON), LIMIT));
    await(alarms.ask(new Start(round + "-distant", Duration.ofDays(36_500)), LIMIT));
    await(alarms.ask(new Start(round + "-cancelled", SOON), LIMIT));
    await(alarms.ask(new Cancel(round + "-cancelled"), LIMIT));
    sell(round);
  }

  /** Sells a seat to a buyer of the same name. */
  void sell(String seat) throws Exception {
    await(node.transactions().run(tx -> sell(tx, seat)));
  }

  private CompletionStage<Buyer> sell(Transaction tx, String seat) {
    tx.put(node.table("sales"), seat, seat.getBytes(StandardCharsets.UTF_8));
    return seats.change(tx, seat, new Buyer(seat));
  }

  private void leaveUnfinished(Path note) throws Exception {
    Printer deaf = new Printer(List.of(), completedFuture(true), new CompletableFuture<>());
    sellWith(DECIDED, deaf);
    Files.writeString(note, await(deaf.committed).toString());
    Printer mute = new Printer(List.of(), new CompletableFuture<>(), completedFuture(null));
    sellWith(UNDECIDED, mute);
    await(mute.asked);
    Thread.sleep(2_000); // The entity and the table store their votes, which nothing shows.
  }

  private void sellWith(String seat, Printer printer) {
    Site site = node.resource(seat, printer);
    node.transactions().run(tx -> tx.enlist(site).thenCompose(enlisted -> sell(tx, seat)));
  }

  /** Returns the id with which the coordinator commits the printer's prepared branch. */
  TxId recover(TxId prepared) throws Exception {
    Printer printer = new Printer(List.of(prepared), completedFuture(true), completedFuture(null));
    node.resource(DECIDED, printer);
    return await(printer.committed);
  }

  Entities<Buyer, Buyer> seats() {
    return seats;
  }

  TxNode node() {
    return node;
  }

  ActorSystem<Void> system() {
    return system;
  }

  Alarms alarms() throws Exception {
    return await(alarms.ask(new Read(), LIMIT));
  }

  /** Returns a seat's buyer by its entity and by the table. */
  List<String> buyers(String seat) throws Exception {
    return await(
        node.transactions()
            .run(
                tx ->
                    seats
                        .read(tx, seat)
                        .thenCombine(
                            tx.get(node.table("sales"), seat),
                            (buyer, row) ->
                                List.of(
                                    buyer.name(),
                                    new String(row.orElse(new byte[0]), StandardCharsets.UTF_8)))));
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }

  /** A resource whose vote and acknowledgement may never come. */
  private static final class Printer implements Resource {
    private final CompletableFuture<TxId> asked = new CompletableFuture<>();
    private final CompletableFuture<TxId> committed = new CompletableFuture<>();
    private final List<TxId> prepared;
    private final CompletionStage<Boolean> vote;
    private final CompletionStage<Void> acknowledgement;

    Printer(
        List<TxId> prepared, CompletionStage<Boolean> vote, CompletionStage<Void> acknowledgement) {
      this.prepared = prepared;
      this.vote = vote;
      this.acknowledgement = acknowledgement;
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      asked.complete(id);
      return vote;
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      committed.complete(id);
      return acknowledgement;
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      committed.completeExceptionally(new AssertionError(id + " was aborted"));
      return completedFuture(null);
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return completedFuture(committed.isDone() ? List.of() : prepared);
    }
  }
}
