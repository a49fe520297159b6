package dev.troupe.tx;

import dev.troupe.replicated.index.Listing;
import dev.troupe.tx.protocol.EntityLabel;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.site.Indexes;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Fires one timer of a type's entities, in passes over the rows that are due. Each member has one.
 * That of the group's leader does the work, and another one steps in if a due row stays: the leader
 * may lack the timer's body. To fire twice does no harm.
 */
final class TimerPoller extends AbstractBehavior<TimerPoller.Command> {
  private static final int MAX_FIRING = 64;
  private static final int PAGE = 256;

  /**
   * Most passes begin where the last one has ended, since deleted rows slow a scan down. One in so
   * many begins with the first row, and finds those that were stored late or have failed.
   */
  private static final int WHOLE_EVERY = 25;

  /** A row is stored at its transaction's end, so it may be overdue by then. */
  private static final long OVERLAP_MILLIS = 1_000;

  sealed interface Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  /** The rows are null if they could not be read. */
  private record Due(Listing rows) implements Command {}

  private record Fired(String row) implements Command {}

  private final EntityTimer timer;
  private final Transactions client;
  private final Indexes indexes;
  private final int maxFiring;
  private final Queue<Listing.Item> due = new ArrayDeque<>();
  private final Set<String> firing = new HashSet<>();

  /** Where the pass goes on; null between two passes. */
  private String next;

  private long passEndMillis;
  private boolean isReading;
  private long ticks;
  private long lastWhole = -WHOLE_EVERY;

  /** The first row of the last whole pass, on a member that has left it to the leader. */
  private String watched = "";

  private boolean isWatching;

  private TimerPoller(ActorContext<Command> context, EntityTimer timer, Transactions client) {
    super(context);
    this.timer = timer;
    this.client = client;
    indexes = client.indexes();
    maxFiring = Math.min(MAX_FIRING, 1 + client.setup().settings().maxTransactions() / 4);
  }

  static Behavior<Command> create(EntityTimer timer, Transactions client) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(
                      Tick.INSTANCE, client.indexes().settings.pollInterval());
                  return new TimerPoller(context, timer, client);
                }));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .onMessage(Due.class, this::onDue)
        .onMessage(Fired.class, this::onFired)
        .build();
  }

  private Behavior<Command> onTick() {
    boolean isWhole = ++ticks - lastWhole >= WHOLE_EVERY;
    if (next != null || !due.isEmpty() || !indexes.areReady()) {
      return this;
    }
    isWatching = !indexes.group().leads();
    if (isWhole || !isWatching) {
      lastWhole = isWhole ? ticks : lastWhole;
      next = timer.rowsFrom(isWhole ? 0 : passEndMillis - OVERLAP_MILLIS);
      passEndMillis = client.setup().clock().wallMillis();
    }
    return goOn();
  }

  private Behavior<Command> onDue(Due read) {
    isReading = false;
    next = null;
    List<Listing.Item> rows = read.rows() == null ? List.of() : read.rows().items();
    if (isWatching) {
      String first = rows.isEmpty() ? "" : rows.get(0).key();
      isWatching = !first.equals(watched);
      watched = first;
    }
    if (!isWatching && !rows.isEmpty()) {
      due.addAll(rows);
      next = read.rows().more() ? KeyRange.of(rows.get(rows.size() - 1).key()).to() : null;
    }
    return goOn();
  }

  private Behavior<Command> onFired(Fired fired) {
    firing.remove(fired.row());
    return goOn();
  }

  private Behavior<Command> goOn() {
    while (firing.size() < maxFiring && !due.isEmpty()) {
      Listing.Item row = due.remove();
      if (firing.add(row.key())) {
        getContext()
            .pipeToSelf(
                timer.fire(Indexes.read(EntityLabel.class, row.value()).entityId()),
                (done, failure) -> new Fired(row.key()));
      }
    }
    if (next != null && !isReading && due.size() < maxFiring) {
      isReading = true;
      getContext()
          .pipeToSelf(
              indexes.group().rows(next, timer.rowsFrom(passEndMillis + 1), PAGE),
              (rows, failure) -> new Due(rows));
    }
    return this;
  }
}
