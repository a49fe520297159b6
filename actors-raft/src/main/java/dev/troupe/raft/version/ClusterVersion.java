package dev.troupe.raft.version;

import static dev.troupe.raft.version.UpgradeRules.OLDEST;
import static dev.troupe.raft.version.UpgradeRules.PROGRAM;

import com.typesafe.config.Config;
import dev.troupe.journal.JournalException;
import dev.troupe.raft.version.UpgradeRules.View;
import dev.troupe.raft.version.VersionExchange.Look;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The release whose features all nodes know, as a number: 6 for 0.6. It rises by itself once every
 * node runs that release and none has {@code troupe.hold-cluster-version} on, and never falls.
 */
public final class ClusterVersion implements Extension {
  /** The version of this program. */
  @InternalApi public static final int OF_PROGRAM = PROGRAM;

  /** The setting that holds the version. */
  @InternalApi public static final String HOLD = "troupe.hold-cluster-version";

  private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);

  /** An older program lacks this actor, and names it when it logs a dead letter. */
  private static final String FENCE = "the-cluster-needs-troupe-" + name(PROGRAM);

  /** Time for a node to start its further groups, and to join Pekko's cluster. */
  private static final Duration SETTLING = Duration.ofSeconds(2);

  /** A node that finds none of the voters that it knows must yet answer a leader that finds it. */
  private static final Duration FIRST_ASKING = Duration.ofSeconds(5);

  private static final ExtensionId<ClusterVersion> ID =
      new ExtensionId<>() {
        @Override
        public ClusterVersion createExtension(ActorSystem<?> system) {
          return new ClusterVersion(system);
        }
      };

  private final ActorSystem<?> system;
  private final VersionFile file;
  private final ActorRef<Object> exchange;
  private final List<Supplier<Roster>> groups = new CopyOnWriteArrayList<>();
  private final List<Function<String, CompletionStage<Boolean>>> tooOld =
      new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> fenced = new CompletableFuture<>();
  private volatile Optional<Supplier<Roster>> host = Optional.empty();
  private volatile Consumer<String> expel = node -> {};
  private volatile Supplier<Map<String, Long>> members = Map::of;
  private volatile Standing standing;
  private volatile List<String> obstacles = List.of();
  private volatile Optional<String> ended = Optional.empty();
  private volatile long rosterNanos = System.nanoTime();
  private boolean hasWarned;

  private ClusterVersion(ActorSystem<?> system) {
    this.system = system;
    this.file = new VersionFile(system);
    int offered = system.settings().config().getBoolean(HOLD) ? OLDEST : PROGRAM;
    if (system.address().hasLocalScope()) {
      standing = new Standing(offered, offered, OLDEST, offered, false);
      exchange = system.ignoreRef();
      return;
    }
    standing = file.read(offered);
    if (offered < standing.floor()) {
      LOG.warn("{} comes too late: this node cannot go back to {}", HOLD, name(offered));
    }
    if (standing.floor() == PROGRAM) {
      fenced.complete(null);
    }
    system.systemActorOf(Behaviors.ignore(), FENCE, Props.empty());
    exchange =
        system.systemActorOf(
            Behaviors.supervise(VersionExchange.create(this, new ProgramProbe(system, tooOld)))
                .onFailure(SupervisorStrategy.resume()),
            VersionExchange.NAME,
            DispatcherSelector.blocking());
  }

  /** The one of this ActorSystem. */
  public static ClusterVersion get(ClassicActorSystemProvider system) {
    return ID.apply(Adapter.toTyped(system.classicSystem()));
  }

  /** The release of a version, such as {@code 0.6}. */
  public static String name(int version) {
    return "0." + version;
  }

  /** The oldest program that the node with these settings works with, as its folder says. */
  @InternalApi
  public static int floorOf(Config config) {
    return VersionFile.floor(config);
  }

  /** The oldest program that this node works with. */
  @InternalApi
  public int floor() {
    return standing.floor();
  }

  /** The cluster's version, as far as this node knows. */
  public int current() {
    return standing.version();
  }

  /** Why the version is below that of this node's program; empty if it is not. */
  public Optional<String> whyBehind() {
    if (current() == PROGRAM) {
      return Optional.empty();
    }
    List<String> all = new ArrayList<>(obstacles);
    if (standing.offered() < PROGRAM) {
      all.add(0, "the setting " + HOLD + " holds it");
    }
    return Optional.of(all.isEmpty() ? "not all nodes are ready yet" : String.join(", ", all));
  }

  /** Why a feature of a version cannot be used yet, in a sentence for its user. */
  @InternalApi
  public Optional<String> refusal(int needed, String feature) {
    int now = current();
    return now >= needed
        ? Optional.empty()
        : whyBehind()
            .map(
                why ->
                    "%s needs the cluster version %s, but that is still %s: %s"
                        .formatted(feature, name(needed), name(now), why));
  }

  /** False on a node with an empty folder, until it has heard enough of the others. */
  @InternalApi
  public boolean isKnown() {
    return !standing.fresh();
  }

  /** Whether Raft's members must keep silent, so that none leads before it knows the version. */
  @InternalApi
  public boolean isAsking() {
    return standing.fresh() && System.nanoTime() - rosterNanos < FIRST_ASKING.toNanos();
  }

  /** Includes the members of one of this node's Raft groups. */
  @InternalApi
  public void include(Supplier<Roster> group) {
    groups.add(group);
    onRoster();
  }

  /**
   * Lets the node's host say which part the node has, and whom else the version awaits.
   *
   * @param expel takes a node with an older program out of the cluster, by its address
   */
  @InternalApi
  public void setHost(Supplier<Roster> roster, Consumer<String> expel) {
    this.host = Optional.of(roster);
    this.expel = expel;
    onRoster();
  }

  /**
   * Lets a voter wait for each of these that may run an older program, though no roster names it.
   *
   * @param others the other members of Pekko's cluster: the ids of their ActorSystems, by address
   */
  @InternalApi
  public void watchMembers(Supplier<Map<String, Long>> others) {
    members = others;
  }

  Map<String, Long> members() {
    return members.get();
  }

  private void onRoster() {
    rosterNanos = System.nanoTime();
    Roster now = roster();
    if (standing.fresh() && now.all().isEmpty()) {
      decide(now, Map.of(), Set.of()); // a lone founder serves its first request at once
    }
    exchange.tell(Look.AT_UNKNOWN);
  }

  /** Adds a way to tell that the node at an address runs a release before 0.5. */
  @InternalApi
  public void refuseMixIf(Function<String, CompletionStage<Boolean>> isTooOld) {
    tooOld.add(isTooOld);
  }

  /** To be called when a node has come or gone. */
  @InternalApi
  public void lookAgain() {
    exchange.tell(Look.AT_ALL);
  }

  /**
   * Where the system actors of the node at an address are found. Once the cluster has left older
   * programs behind, the path leads through an actor that those lack. So they get no message, even
   * at an address where a newer program ran a moment ago.
   */
  @InternalApi
  public String systemActorsAt(String address) {
    return address + (fenced.isDone() ? "/system/" + FENCE + "/../" : "/system/");
  }

  /** Runs the action when {@link #systemActorsAt} changes, or now if it has. */
  @InternalApi
  public void whenFenced(Runnable action) {
    var unused = fenced.thenRun(action);
  }

  /** Why this node has ended its ActorSystem, if it has. */
  @InternalApi
  public Optional<String> whyEnded() {
    return ended;
  }

  Standing standing() {
    return standing;
  }

  Roster roster() {
    Optional<Roster> ofGroups = groups.stream().map(Supplier::get).reduce(Roster::and);
    if (host.isEmpty()) {
      return ofGroups.orElse(Roster.NONE);
    }
    // A host's members begin as learners even in a new cluster, so only the host knows who founds.
    Roster hosted = host.get().get();
    if (standing.fresh()) {
      // A new node without a vote may know only voters that are gone; then any member's word does.
      boolean asksAll = hosted.role() == Roster.Role.FOLLOWER && !isAsking();
      return asksAll ? new Roster(hosted.role(), hosted.all(), hosted.awaited()) : hosted;
    }
    // Until a group's log names the voters, those of the settings are awaited.
    return ofGroups
        .map(hosted::and)
        .orElse(new Roster(hosted.role(), hosted.voters(), hosted.all()));
  }

  synchronized void decide(Roster roster, Map<String, Standing> heard, Set<String> older) {
    View view =
        new View(roster, heard, older, System.nanoTime() - rosterNanos > SETTLING.toNanos());
    obstacles = UpgradeRules.obstacles(view);
    int floor = view.greatest(PROGRAM, Standing::floor);
    if (floor > PROGRAM) {
      end("the cluster needs Troupe " + name(floor) + "; upgrade this node");
      return;
    }
    Standing before = standing;
    Standing next = UpgradeRules.next(before, view);
    try {
      file.update(before, next);
    } catch (IOException | JournalException e) {
      if (!hasWarned) {
        LOG.warn("cannot store the cluster version, and tries again each second: {}", e.toString());
      }
      hasWarned = true;
      return;
    }
    if (next.floor() == PROGRAM) {
      fenced.complete(null);
    }
    standing = next;
    if (next.version() > before.version()) {
      LOG.info("the cluster version is {}", name(next.version()));
    }
  }

  void refuse(String name, String address, boolean isNews) {
    if (isNews) {
      LOG.warn("{} is refused: it runs a Troupe before {}; upgrade it", name, name(PROGRAM));
    }
    expel.accept(address);
  }

  void end(String why) {
    if (ended.isEmpty()) {
      ended = Optional.of(why);
      LOG.error("this ActorSystem ends: {}", why);
      system.terminate();
    }
  }
}
