package dev.troupe.zookeeper.recipe;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The children of a lock's actor: a {@link Ticket} for each owner that holds or waits. */
final class Tickets {
  private final Recipe.Setup setup;
  private final Map<ActorRef<Tenure>, ActorRef<Object>> byOwner = new HashMap<>();

  Tickets(Recipe.Setup setup) {
    this.setup = setup;
  }

  BehaviorBuilder<Object> receive() {
    return Behaviors.receive(Object.class)
        .onMessage(
            Ticket.Ended.class,
            ended -> {
              byOwner.remove(ended.owner(), ended.ticket());
              return Behaviors.same();
            });
  }

  Behavior<Object> acquire(String kind, Duration limit, ActorRef<Tenure> owner) {
    if (isOfAnAsk(owner)) {
      refuse(owner, Failure.Reason.REFUSED, "an ask ends with its answer, so it can hold no lock");
    } else if (byOwner.containsKey(owner)) {
      refuse(owner, Failure.Reason.REFUSED, "this owner holds or waits already");
    } else if (byOwner.size() >= Recipe.MAX_WAITING) {
      refuse(owner, Failure.Reason.FULL, Recipe.MAX_WAITING + " owners hold or wait already");
    } else {
      Ticket.Request request = new Ticket.Request(kind, new byte[0], Optional.of(limit), owner);
      Behavior<Object> ticket =
          Ticket.create(setup.client(), setup.path(), request, setup.context().getSelf());
      byOwner.put(owner, setup.context().spawnAnonymous(ticket));
    }
    return Behaviors.same();
  }

  Behavior<Object> release(ActorRef<Tenure> owner) {
    ActorRef<Object> ticket = byOwner.remove(owner);
    if (ticket != null) {
      ticket.tell(new Ticket.GiveUp());
    }
    return Behaviors.same();
  }

  private static boolean isOfAnAsk(ActorRef<Tenure> owner) {
    return owner.path().toStringWithoutAddress().startsWith("/temp/");
  }

  private void refuse(ActorRef<Tenure> owner, Failure.Reason reason, String why) {
    owner.tell(new Failure(reason, setup.path() + ": " + why));
  }
}
