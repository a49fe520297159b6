package dev.troupe.aurora.session;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The parent of a node's sessions. It hands messages to both sides of links, and keeps time. */
final class SqlHost extends AbstractBehavior<SqlHost.Command> {
  static final String NAME = "aurora-sql";
  static final Duration TICK = Duration.ofMillis(100);

  interface Command {}

  /** Asks for a session for this node's client. */
  record Spawn(CompletableFuture<ActorRef<Session.Command>> session) implements Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  private final Database database;
  private final Peers peers;
  private final Router router;
  private final RandomGenerator random;
  private final Map<Long, LinkEnd> ends = new HashMap<>();

  static Behavior<Command> create(
      Database database, Peers peers, Router router, RandomGenerator random) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
                  peers.network().register(NAME, SqlMessage.class, context.getSelf());
                  return new SqlHost(context, database, peers, router, random);
                }));
  }

  private SqlHost(
      ActorContext<Command> context,
      Database database,
      Peers peers,
      Router router,
      RandomGenerator random) {
    super(context);
    this.database = database;
    this.peers = peers;
    this.router = router;
    this.random = random;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(SqlMessage.ToEnd.class, this::onToEnd)
        .onMessage(SqlMessage.class, this::onToLink)
        .onMessage(Spawn.class, spawn -> spawn(spawn.session()))
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .onSignal(PostStop.class, signal -> onStop())
        .build();
  }

  private Behavior<Command> spawn(CompletableFuture<ActorRef<Session.Command>> session) {
    if (database.sessions.tryAcquire()) {
      DispatcherSelector threads = DispatcherSelector.fromConfig(SqlSettings.DISPATCHER);
      session.complete(getContext().spawnAnonymous(Session.create(database), threads));
    } else {
      session.completeExceptionally(
          new IllegalStateException(
              "the node serves %s sessions (%s.max-active-sessions)"
                  .formatted(database.settings.maxActiveSessions(), SqlSettings.SECTION)));
    }
    return this;
  }

  private Behavior<Command> onToEnd(SqlMessage.ToEnd message) {
    LinkEnd end = ends.get(message.link());
    if (end == null && message instanceof SqlMessage.Open open) {
      CompletableFuture<ActorRef<Session.Command>> session = new CompletableFuture<>();
      spawn(session);
      end = new LinkEnd(peers, open, random.nextLong() | 1, new LocalLink(session));
      ends.put(open.link(), end);
    }
    if (message instanceof SqlMessage.Request it && (end == null || end.ticket != it.ticket())) {
      peers.network().send(it.replyTo(), new SqlMessage.Gone(it.link()));
    } else if (end == null) {
      if (message instanceof SqlMessage.Alive it) {
        peers.network().send(it.replyTo(), new SqlMessage.Gone(it.link()));
      }
    } else if (message instanceof SqlMessage.Close) {
      ends.remove(message.link()).close();
    } else {
      try {
        end.receive(message);
      } catch (RuntimeException e) {
        getContext().getLog().warn("Closed a link whose call cannot be read: {}", e.toString());
        ends.remove(message.link()).close();
      }
    }
    return this;
  }

  private Behavior<Command> onToLink(SqlMessage message) {
    RemoteLink link = peers.links().get(message.link());
    if (link != null) {
      link.receive(message).run();
    }
    return this;
  }

  private Behavior<Command> onTick() {
    database.readers.tick();
    database.writer.tick();
    database.spools.tick();
    long timeout = database.settings.silentAfter().dividedBy(TICK);
    ends.values().removeIf(end -> end.tick(timeout));
    peers.links().values().forEach(link -> link.tick().run());
    router.tick();
    return this;
  }

  private Behavior<Command> onStop() {
    router.stop();
    database.spools.cancelOlderThan(Duration.ZERO);
    peers.links().values().forEach(link -> link.lose("this node has stopped").run());
    return this;
  }
}
