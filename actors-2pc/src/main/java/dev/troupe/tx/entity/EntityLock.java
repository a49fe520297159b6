package dev.troupe.tx.entity;

import dev.troupe.tx.Entities;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.protocol.Payload;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Changed;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.protocol.TxMessage.Waits;
import dev.troupe.tx.site.Ended;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps an entity's transactions apart until they vote (§12.2): one works, and the others wait, the
 * oldest first. A passivation forgets all this, as a crash does.
 */
final class EntityLock {
  /** Few, as a node has thousands of entities. */
  static final int KEPT_ENDED = 32;

  /** A transaction that has not voted. */
  private static final class Working {
    final Change first;
    final long since;
    final Ticket ticket;
    int step;
    EntityContent content;

    /** Is the first state after a read of an entity that does not exist. */
    Payload state;

    boolean changed;
    Changed answer;

    Working(Change first, long since, Ticket ticket) {
      this.first = first;
      this.since = since;
      this.ticket = ticket;
    }
  }

  /** The work that is put to the vote: the entity after it, or none if it was only read. */
  record Work(Optional<EntityContent> next) {}

  private final TxSetup setup;
  private final Site self;
  private final Entities<?, ?> rules;
  private final NavigableMap<TxId, Working> waiting = new TreeMap<>();
  private final Ended ended = new Ended(KEPT_ENDED);
  private Working holder;

  EntityLock(TxSetup setup, Site self, Entities<?, ?> rules) {
    this.setup = setup;
    this.self = self;
    this.rules = rules;
  }

  boolean isIdle() {
    return holder == null && waiting.isEmpty();
  }

  void onChange(Change ask) {
    if (isHeldBy(ask.id())) {
      step(ask);
    } else if (ask.step() > 1) {
      reply(ask.caller(), whyEnded(ask.id()));
    } else if (!waiting.containsKey(ask.id())) {
      ended
          .objection(ask.id(), self, waiting.size(), setup.settings())
          .ifPresentOrElse(why -> reply(ask.caller(), why), () -> enqueue(ask));
    }
  }

  private void enqueue(Change ask) {
    waiting.put(ask.id(), new Working(ask, setup.now(), new Ticket(setup.random().nextLong(), 0)));
    if (woundsYounger() && holder != null && ask.id().compareTo(holder.first.id()) < 0) {
      abort(holder.first.id(), Ended.wounded(self));
    }
  }

  /** Gives a free lock to the oldest that waits. A transaction in doubt keeps it. */
  void wake(EntityState state) {
    if (canWake(state)) {
      holder = waiting.pollFirstEntry().getValue();
      holder.content = state.content(holder.first.entityId());
      holder.state = state.committed();
      step(holder.first);
    }
  }

  boolean canWake(EntityState state) {
    return holder == null && !state.isInDoubt() && !waiting.isEmpty();
  }

  private void step(Change ask) {
    if (ask.step() == holder.step + 1) {
      holder.step++;
      holder.answer = ask.order() == null ? apply(ask) : obey(ask.order());
    } else if (ask.step() == holder.step && ask.next() != null && holder.answer.unread()) {
      holder.answer = adopt(ask.next(), true);
    }
    if (ask.step() == holder.step) {
      reply(ask.caller(), holder.answer);
    } else if (ask.step() > holder.step) {
      // An earlier incarnation had the steps between; a late copy of the first has taken the lock.
      Refused why = whyEnded(ask.id());
      abort(ask.id(), why);
      reply(ask.caller(), why);
    }
  }

  private Changed obey(EntityOrder order) {
    Optional<EntityContent> next = holder.content.after(order);
    boolean found =
        order.kind() == EntityOrder.Kind.DELETE ? holder.content.state() != null : next.isPresent();
    if (order.writes(found)) {
      holder.content = next.orElseThrow();
      holder.state = holder.content.state();
      holder.changed = true;
    }
    return new Changed(holder.ticket, null, null, false, false, found);
  }

  private Changed apply(Change ask) {
    try {
      return adopt(rules.after(ask.entityId(), holder.state, ask.change()), ask.change() != null);
    } catch (RuntimeException | AssertionError e) {
      String why = self.id() + " refuses: " + TxException.describe(e);
      return new Changed(
          holder.ticket, holder.state, why, true, e instanceof Payload.Unreadable, false);
    }
  }

  private Changed adopt(Payload next, boolean changed) {
    if (next.bytes().length > setup.settings().maxBytes()) {
      String why = self.id() + " refuses: its state would be over the limit troupe.tx.max-bytes";
      return new Changed(holder.ticket, null, why, false, false, false);
    }
    holder.state = next;
    holder.content = changed ? holder.content.with(next) : holder.content;
    holder.changed |= changed;
    return new Changed(holder.ticket, next, null, false, false, false);
  }

  /** Ends the work, and frees the lock; empty if the transaction has not had it all the time. */
  Optional<Work> validate(TxId id, Ticket ticket) {
    if (!isHeldBy(id) || !holder.ticket.equals(ticket)) {
      return Optional.empty();
    }
    Work work = new Work(holder.changed ? Optional.of(holder.content) : Optional.empty());
    abort(id, Ended.IN_ORDER);
    return Optional.of(work);
  }

  Refused whyEnded(TxId id) {
    return ended.why(id, self);
  }

  void abort(TxId id, Refused why) {
    ended.add(id, why);
    if (isHeldBy(id)) {
      holder = null;
    }
    Optional.ofNullable(waiting.remove(id)).ifPresent(own -> reply(own.first.caller(), why));
  }

  void tick() {
    List.copyOf(waiting.values()).forEach(this::abortIfOverdue);
    Optional.ofNullable(holder).ifPresent(this::abortIfOverdue);
    if (!woundsYounger() && holder != null && !waiting.isEmpty()) {
      Map<TxId, List<TxId>> edges = new LinkedHashMap<>();
      waiting.keySet().forEach(id -> edges.put(id, List.of(holder.first.id())));
      setup.coordinator().send(setup.network(), new Waits(self, edges));
    }
  }

  private void abortIfOverdue(Working own) {
    setup
        .whyNotWait(self, own.first.caller().address(), own.since)
        .ifPresent(why -> abort(own.first.id(), why));
  }

  private boolean woundsYounger() {
    return setup.settings().deadlocks() == TxSettings.Deadlocks.WOUND_WAIT;
  }

  private boolean isHeldBy(TxId id) {
    return holder != null && holder.first.id().equals(id);
  }

  void reply(Caller to, Answer answer) {
    setup.network().send(to.address(), new Reply(to.number(), answer));
  }
}
