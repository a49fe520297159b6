package dev.troupe.raft.version;

import static dev.troupe.raft.version.UpgradeRules.PROGRAM;
import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.pattern.Patterns;

/**
 * Asks the other nodes how they stand, and tells them of this one. Once all are known to have this
 * program's version, it only watches the members that run no Troupe.
 */
final class VersionExchange extends AbstractBehavior<Object> {
  /** Under which the nodes find each other's, below {@code /system}. */
  static final String NAME = "cluster-version";

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(3);

  enum Check {
    AT_UNKNOWN,
    /** Any node may have come back with another program. */
    AT_ALL
  }

  /** What a node runs. */
  private enum Program {
    /** It is silent. */
    UNKNOWN,
    /** It has not started Troupe, and may never. */
    NONE,
    WITH_VERSION,
    TOO_OLD
  }

  private record Probed(String node, Program program) {}

  private final ClusterVersion version;
  private final Map<String, Standing> heard = new HashMap<>();
  private final Set<String> refused = new HashSet<>();
  private final Set<String> probing = new HashSet<>();
  private final Set<String> silent = new HashSet<>();

  /** The members that have shown to run no Troupe, or this one without a hold. */
  private final Map<String, Program> cleared = new HashMap<>();

  private Map<String, Long> members = Map.of();
  private Roster roster = Roster.NONE;
  private Standing told;

  private VersionExchange(ActorContext<Object> context, ClusterVersion version) {
    super(context);
    this.version = version;
    this.told = version.standing();
  }

  static Behavior<Object> create(ClusterVersion version) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Check.AT_UNKNOWN, INTERVAL);
          return Behaviors.setup(context -> new VersionExchange(context, version));
        });
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Check.class, this::onCheck)
        .onMessage(Probed.class, this::onProbed)
        .onMessage(VersionReport.class, this::onReport)
        .build();
  }

  private Behavior<Object> onCheck(Check check) {
    Roster named = version.roster();
    boolean follows = named.role() == Roster.Role.FOLLOWER;
    boolean hasChanged = watch(follows ? Map.of() : version.members());
    roster = withMembers(named);
    Set<String> nodes = roster.all().keySet();
    heard.keySet().retainAll(nodes);
    refused.retainAll(nodes);
    silent.retainAll(nodes);
    decide();
    if (told.version() < PROGRAM) {
      Set<String> voters = roster.voters().keySet();
      (follows && !silent.containsAll(voters) ? voters : nodes).forEach(this::probe);
    } else if (!follows) {
      roster.awaited().keySet().stream()
          .filter(node -> check == Check.AT_ALL || hasChanged || !hasRisen(heard.get(node)))
          .forEach(this::probe);
    }
    return this;
  }

  /** Returns whether the members have changed. One without Troupe may start it at any time. */
  private boolean watch(Map<String, Long> now) {
    boolean hasChanged = !now.equals(members);
    members = now;
    cleared.keySet().removeIf(any -> hasChanged);
    members.keySet().stream().filter(it -> cleared.get(it) == Program.NONE).forEach(this::probe);
    return hasChanged;
  }

  /** A member that no roster names goes by its address. */
  private Roster withMembers(Roster named) {
    Map<String, String> awaited = new HashMap<>(named.awaited());
    Map<String, String> names = named.all();
    members.keySet().stream()
        .filter(node -> !cleared.containsKey(node))
        .forEach(node -> awaited.put(node, names.getOrDefault(node, node)));
    return new Roster(named.role(), named.voters(), awaited);
  }

  private static boolean hasRisen(Standing other) {
    return other != null && other.version() >= PROGRAM;
  }

  private void probe(String node) {
    if (probing.add(node)) {
      getContext()
          .pipeToSelf(
              programOf(node),
              (program, late) -> new Probed(node, late == null ? program : Program.UNKNOWN));
    }
  }

  /**
   * Tells a member without Troupe from one without this exchange, as neither would report. Pekko
   * answers for the actors.
   */
  private CompletionStage<Program> programOf(String node) {
    ActorSystem<?> system = getContext().getSystem();
    return has(system, node, NAME)
        .thenCompose(
            has -> has ? completedFuture(Program.WITH_VERSION) : withoutExchange(system, node));
  }

  /** A node that is starting has its exchange before the other actors, hence the second look. */
  private static CompletionStage<Program> withoutExchange(ActorSystem<?> system, String node) {
    return has(system, node, "raft-heartbeats")
        .thenCombine(has(system, node, "cluster-directory"), Boolean::logicalOr)
        .thenApply(troupe -> troupe ? Program.TOO_OLD : Program.NONE)
        .thenCompose(
            other -> has(system, node, NAME).thenApply(has -> has ? Program.WITH_VERSION : other));
  }

  private static CompletionStage<Boolean> has(ActorSystem<?> system, String node, String actor) {
    var there = system.classicSystem().actorSelection(node + "/system/" + actor);
    return Patterns.ask(there, new Identify(actor), PROBE_LIMIT)
        .thenApplyAsync(
            answer -> ((ActorIdentity) answer).getActorRef().isPresent(),
            system.executionContext());
  }

  private Behavior<Object> onProbed(Probed probed) {
    String node = probed.node();
    probing.remove(node);
    if (probed.program() == Program.NONE) {
      cleared.put(node, Program.NONE);
    } else {
      cleared.remove(node);
    }
    boolean isSilent = probed.program() == Program.UNKNOWN || probed.program() == Program.NONE;
    if (isSilent) {
      silent.add(node);
    } else {
      silent.remove(node);
    }
    if (probed.program() == Program.WITH_VERSION) {
      refused.remove(node);
      send(node, true);
      return this;
    }
    heard.remove(node);
    String name = roster.all().get(node);
    if (!isSilent && name != null) {
      version.refuse(name, node, refused.add(node));
    }
    decide();
    return this;
  }

  private Behavior<Object> onReport(VersionReport report) {
    if (members.containsKey(report.from()) && report.standing().offered() >= PROGRAM) {
      cleared.put(report.from(), Program.WITH_VERSION);
    }
    if (roster.all().containsKey(report.from())) {
      heard.put(report.from(), report.standing());
      decide();
    }
    if (report.asks()) {
      send(report.from(), false);
    }
    return this;
  }

  private void decide() {
    version.decide(roster, heard);
    if (!version.standing().equals(told)) {
      told = version.standing();
      heard.keySet().forEach(node -> send(node, false));
    }
  }

  private void send(String node, boolean asks) {
    var system = getContext().getSystem();
    ActorRefResolver.get(system)
        .resolveActorRef(node + "/system/" + NAME)
        .tell(new VersionReport(system.address().toString(), told, asks));
  }
}
