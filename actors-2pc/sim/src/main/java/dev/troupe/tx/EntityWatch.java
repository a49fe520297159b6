package dev.troupe.tx;

import dev.troupe.net.Address;
import dev.troupe.tx.entity.EntityState;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.EntityOrder.Kind;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Changed;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Keyed;
import dev.troupe.tx.protocol.TxMessage.Reply;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.sim.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Follows from the messages what each attempt does at entities, and which attempts take effect. */
final class EntityWatch {
  /** The steps of an attempt at one entity, under one lock. */
  static final class Visit {
    final String type;
    final EntityContent before;

    /** How many commits the entity had when it gave the lock. */
    final int version;

    EntityContent after;
    boolean writes;
    private int step;
    private boolean isConfirmed;
    private boolean isWrong;

    private Visit(String type, EntityContent before, int version) {
      this.type = type;
      this.before = before;
      this.version = version;
      after = before;
    }

    String entity() {
      return type + "/" + before.entityId();
    }
  }

  /** An attempt that has taken effect, or whose reads were confirmed. */
  record Effect(TxId id, boolean isOfTimer, List<Visit> visits) {}

  private record Sent(String type, Request request) {}

  private static final class Known {
    final Map<Ticket, Visit> visits = new LinkedHashMap<>();
    Decide decide;
    boolean isOfTimer;
    boolean hasEnded;
  }

  /** By "TYPE/ID". */
  final Map<String, EntityContent> contents = new TreeMap<>();

  /** For each entity the transactions that have changed or deleted its state. */
  final Map<String, List<TxId>> changes = new TreeMap<>();

  /** Hears of each step at an entity, with the node that sends it. */
  BiConsumer<String, TxId> onBegin = (node, id) -> {};

  private final World world;
  private final Consumer<Effect> listener;
  private final Map<String, Integer> versions = new HashMap<>();
  private final Map<Caller, Sent> requests = new HashMap<>();
  private final Map<TxId, Known> attempts = new HashMap<>();
  private final Set<String> keys = new HashSet<>();

  EntityWatch(World world, Consumer<Effect> listener) {
    this.world = world;
    this.listener = listener;
  }

  void see(String from, Address to, TxMessage message) {
    if (message instanceof Change ask) {
      onBegin.accept(from, ask.id());
      of(ask.id()).isOfTimer |= ask.order() != null && isOfTimer(ask.order().kind());
      requests.put(ask.caller(), new Sent(SimRegions.typeAt(to), ask));
    } else if (message instanceof Decide ask) {
      of(ask.id()).decide = ask;
      requests.put(ask.caller(), new Sent("", ask));
    } else if (message instanceof CommitAlone ask) {
      requests.put(ask.caller(), new Sent("", ask));
    } else if (message instanceof Commit commit) {
      onCommit(commit.id());
    } else if (message instanceof Reply reply) {
      Optional.ofNullable(requests.get(new Caller(to, reply.number())))
          .ifPresent(sent -> onAnswer(sent, reply.answer()));
    }
  }

  private static boolean isOfTimer(Kind kind) {
    return kind == Kind.FIRE || kind == Kind.POSTPONE;
  }

  private Known of(TxId id) {
    return attempts.computeIfAbsent(id, first -> new Known());
  }

  private void onAnswer(Sent sent, Answer answer) {
    if (sent.request() instanceof Change ask && answer instanceof Changed changed) {
      String entity = sent.type() + "/" + ask.entityId();
      EntityContent now = contents.getOrDefault(entity, EntityState.EMPTY.content(ask.entityId()));
      onStep(
          of(ask.id())
              .visits
              .computeIfAbsent(
                  changed.ticket(),
                  lock -> new Visit(sent.type(), now, versions.getOrDefault(entity, 0))),
          ask,
          changed);
    } else if (sent.request() instanceof Decide ask && answer instanceof Done) {
      onCommit(ask.id());
    } else if (sent.request() instanceof CommitAlone ask && answer instanceof Done) {
      onConfirmed(ask);
    }
  }

  private static void onStep(Visit visit, Change ask, Changed answer) {
    if (ask.step() <= visit.step || answer.refusal() != null) {
      return;
    }
    visit.step = ask.step();
    if (ask.order() != null && ask.order().writes(answer.found())) {
      visit.after = visit.after.after(ask.order()).orElse(null);
      visit.writes = true;
    } else if (ask.change() != null || ask.next() != null) {
      visit.after = visit.after.with(answer.state());
      visit.writes = true;
    }
    if (visit.after == null) { // an outdated incarnation, whose attempt must not commit
      visit.after = visit.before;
      visit.isWrong = true;
    }
  }

  private void onConfirmed(CommitAlone ask) {
    Known known = of(ask.id());
    Optional.ofNullable(known.visits.get(ask.branch().ticket()))
        .ifPresent(visit -> visit.isConfirmed = true);
    if (!known.hasEnded
        && !known.visits.isEmpty()
        && known.visits.values().stream().allMatch(visit -> visit.isConfirmed)) {
      known.hasEnded = true;
      known.visits.values().forEach(visit -> visit.writes = false);
      listener.accept(new Effect(ask.id(), known.isOfTimer, List.copyOf(known.visits.values())));
    }
  }

  private void onCommit(TxId id) {
    Known known = of(id);
    if (known.hasEnded) {
      return;
    }
    known.hasEnded = true;
    Keyed keyed = known.decide.keyed();
    world.require(keyed == null || keys.add(keyed.key()), "a key commits once", keyed);
    List<Visit> visits =
        known.decide.branches().stream()
            .filter(branch -> branch.site().isEntity())
            .map(branch -> known.visits.get(branch.ticket()))
            .toList();
    visits.stream().filter(visit -> visit.writes).forEach(visit -> apply(id, visit));
    world.count(
        keyed != null
            ? "commits with a key"
            : known.isOfTimer ? "commits of timers" : "other commits");
    listener.accept(new Effect(id, known.isOfTimer, visits));
  }

  private void apply(TxId id, Visit visit) {
    String entity = visit.entity();
    world.require(
        !visit.isWrong && versions.merge(entity, 1, Integer::sum) == visit.version + 1,
        "a commit follows from the one before it",
        entity + " in " + id);
    EntityContent after = visit.after;
    contents.put(entity, new EntityContent(after.entityId(), after.state(), false, after.timers()));
    if (after.changed() && (visit.before.state() != null || after.state() != null)) {
      changes.computeIfAbsent(entity, first -> new ArrayList<>()).add(id);
    }
    if (after.isEmpty()) {
      world.count("entities erased");
    }
  }
}
