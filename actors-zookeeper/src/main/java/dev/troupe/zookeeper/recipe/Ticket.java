package dev.troupe.zookeeper.recipe;

import dev.troupe.zookeeper.client.Watch;
import dev.troupe.zookeeper.client.Znodes;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.EventType;

/**
 * One owner's place in a line of sequential ephemerals (§2.4, "Simple Locks without Herd Effect").
 * A ticket watches only the nearest one before it that excludes it.
 *
 * <pre>
 * entering -> looking <-> waiting
 *                +-> confirming <-> holding
 * </pre>
 */
final class Ticket extends Recipe {
  static final String SHARED = "read";
  static final String EXCLUSIVE = "write";

  /** The znodes of Curator's locks and elections. Curator takes no notice of a ticket. */
  private static final Pattern CURATORS =
      Pattern.compile("_c_[-0-9a-f]{36}-(lock-|latch-|__READ__|__WRIT__)-?[0-9]{9,10}");

  /**
   * @param limit of the wait; none for a candidate
   */
  record Request(String kind, byte[] data, Optional<Duration> limit, ActorRef<Tenure> owner) {}

  record GiveUp() implements DeadLetterSuppression {}

  /** Reaches the parent before the owner can answer the last event. */
  record Ended(ActorRef<Tenure> owner, ActorRef<Object> ticket, Tenure last)
      implements DeadLetterSuppression {}

  private record Overdue() {}

  private final Request request;
  private final ActorRef<Object> parent;
  private OwnZnode znode;
  private OwnZnode.Made own;
  private boolean granted;
  private Tenure last;

  private Ticket(Setup setup, Request request, ActorRef<Object> parent) {
    super(setup);
    this.request = request;
    this.parent = parent;
    serve(request.owner());
    request.limit().ifPresent(limit -> timers.startSingleTimer(new Overdue(), limit));
  }

  static Behavior<Object> create(
      ZooKeeperClient client, String path, Request request, ActorRef<Object> parent) {
    return behavior(client, path, setup -> new Ticket(setup, request, parent).entering());
  }

  private Behavior<Object> entering() {
    session = client.session();
    znode =
        new OwnZnode(
            session, path, Sequential.prefix(request.kind(), client.uniqueId()), request.data());
    return awaiting(
        znode.made(),
        made -> {
          own = made;
          return looking();
        });
  }

  private Behavior<Object> looking() {
    return asking(
        asked -> Znodes.recover(asked.getChildren(path), Code.NONODE, List.of()),
        names -> names.contains(own.name().name()) ? inLine(names) : entering());
  }

  private Behavior<Object> inLine(List<String> names) {
    for (String name : names) {
      if (CURATORS.matcher(name).matches()
          && !(request.kind().equals(SHARED) && name.contains("__READ__"))) {
        String why =
            "%s: %s is Curator's, and the two would not exclude each other; take another path"
                .formatted(path, name);
        return end(new Failure(Failure.Reason.REFUSED, why));
      }
    }
    return blocker(names, own.name()).map(this::waiting).orElseGet(this::confirming);
  }

  /** The nearest ticket before this one that excludes it. */
  static Optional<Sequential> blocker(List<String> names, Sequential own) {
    return Sequential.inOrder(names).stream()
        .filter(other -> own.isAfter(other.number()))
        .filter(other -> own.kind().equals(EXCLUSIVE) || other.kind().equals(EXCLUSIVE))
        .reduce((earlier, later) -> later);
  }

  /** The blocker may have given up without ever holding, so its end means only to look again. */
  private Behavior<Object> waiting(Sequential blocker) {
    return watchingEndOf(Znodes.child(path, blocker.name()), this::looking);
  }

  /** Sets the watch by which a holder hears of the end of its znode or of its connection. */
  private Behavior<Object> confirming() {
    Watch watch = newWatch();
    String ownPath = Znodes.child(path, own.name().name());
    return asking(
        asked -> Znodes.optional(asked.getData(ownPath, watch)),
        found -> {
          if (found.isEmpty()) {
            return granted ? end(new Tenure.Lost(own.czxid())) : entering();
          }
          return watch.hasFired() ? confirming() : holding(watch);
        });
  }

  private Behavior<Object> holding(Watch watch) {
    timers.cancelAll();
    request
        .owner()
        .tell(granted ? new Tenure.Resumed(own.czxid()) : new Tenure.Granted(own.czxid()));
    granted = true;
    return awaiting(watch.fired(), this::disturbed);
  }

  private Behavior<Object> disturbed(EventType event) {
    if (event == EventType.NodeDeleted) {
      return end(new Tenure.Lost(own.czxid()));
    }
    request.owner().tell(new Tenure.Suspended(own.czxid()));
    return confirming();
  }

  @Override
  BehaviorBuilder<Object> always(BehaviorBuilder<Object> state) {
    return state
        .onMessage(GiveUp.class, giveUp -> end(new Tenure.Released()))
        .onMessage(
            Overdue.class,
            overdue -> end(new Failure(Failure.Reason.TIMED_OUT, path + ": not granted in time")));
  }

  @Override
  Behavior<Object> failed(ZooKeeperFailure cause) {
    if (granted) {
      return end(new Tenure.Lost(own.czxid()));
    }
    return cause instanceof ZooKeeperFailure.Expired ? entering() : end(Failure.of(cause));
  }

  /** Ends as a failure, so that an election that learns of the stop later does not stand again. */
  @Override
  Behavior<Object> ownerStopped() {
    return end(new Failure(Failure.Reason.STOPPED, path + ": the owner has stopped"));
  }

  private Behavior<Object> end(Tenure event) {
    last = event;
    return Behaviors.stopped();
  }

  /** The owner hears of the end before the next in line can be granted. */
  @Override
  void stopped() {
    if (last == null) {
      last =
          granted
              ? new Tenure.Lost(own.czxid())
              : new Failure(Failure.Reason.STOPPED, path + ": the recipe's actor has stopped");
    }
    parent.tell(new Ended(request.owner(), context.getSelf(), last));
    request.owner().tell(last);
    znode.discard();
  }
}
