package dev.troupe.raft.version;

import static dev.troupe.raft.version.UpgradeRules.OLDEST;
import static dev.troupe.raft.version.UpgradeRules.PROGRAM;

import dev.troupe.journal.JournalException;
import dev.troupe.raft.version.UpgradeRules.View;
import dev.troupe.raft.version.VersionExchange.Check;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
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
 * The release whose features all nodes know, as a number: 7 for 0.7. It rises by itself once every
 * node runs that release and none has {@code troupe.hold-cluster-version} on, and never falls.
 */
public final class ClusterVersion implements Extension {
  /** The version of this program. */
  @InternalApi public static final int OF_PROGRAM = PROGRAM;

  /** The setting that holds the version. */
  @InternalApi public static final String HOLD = "troupe.hold-cluster-version";

  /** Why a node cannot run beside those of an earlier cluster version, and what to do. */
  @InternalApi
  public static final String TOO_FAR_BEHIND =
      "a rolling upgrade needs the cluster version %s. Stop all nodes, then start them with Troupe %s"
          .formatted(name(OLDEST), name(PROGRAM));

  /** The programs that may share a cluster. */
  @InternalApi public static final List<Integer> ADDRESSABLE = List.of(OLDEST, PROGRAM);

  private static final Logger LOG = LoggerFactory.getLogger(ClusterVersion.class);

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
  private final List<Runnable> fenceListeners = new CopyOnWriteArrayList<>();
  private volatile int addressed = PROGRAM;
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
      standing = new Standing(offered, offered, OLDEST, offered, false, PROGRAM);
      exchange = system.ignoreRef();
      return;
    }
    standing = file.read(offered);
    if (offered < standing.floor()) {
      LOG.warn("{} comes too late: this node cannot go back to {}", HOLD, name(offered));
    }
    addressed = UpgradeRules.addressed(standing);
    for (int program : ADDRESSABLE) {
      system.systemActorOf(Behaviors.ignore(), fence(program), Props.empty());
    }
    exchange =
        system.systemActorOf(
            Behaviors.supervise(VersionExchange.create(this))
                .onFailure(SupervisorStrategy.resume()),
            VersionExchange.NAME,
            DispatcherSelector.blocking());
  }

  /** The one of this ActorSystem. */
  public static ClusterVersion get(ClassicActorSystemProvider system) {
    return ID.apply(Adapter.toTyped(system.classicSystem()));
  }

  /** The release of a version, such as {@code 0.7}. */
  public static String name(int version) {
    return "0." + version;
  }

  /** An older program lacks this actor, and names it when it logs a dead letter. */
  private static String fence(int program) {
    return "the-cluster-needs-troupe-" + name(program);
  }

  /** The oldest program that this node works with. */
  @InternalApi
  public int floor() {
    return Math.max(OLDEST, standing.floor());
  }

  /** The cluster's version, as far as this node knows. */
  public int current() {
    return Math.max(OLDEST, standing.version());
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
      decide(now, Map.of()); // a lone founder serves its first request at once
    }
    exchange.tell(Check.AT_UNKNOWN);
  }

  /** To be called when a node has come or gone. */
  @InternalApi
  public void checkAgain() {
    exchange.tell(Check.AT_ALL);
  }

  /** The oldest program that may get Raft's messages from this node. */
  @InternalApi
  public int addressed() {
    return addressed;
  }

  /**
   * Where the system actors of the node at an address are found. The path leads through an actor
   * that the programs before the {@link #addressed} one lack. So they get no message, even at an
   * address where a newer program ran a moment ago.
   */
  @InternalApi
  public String systemActorsAt(String address) {
    return address + "/system/" + fence(addressed) + "/../";
  }

  /** Runs the action now, and whenever {@link #addressed} changes. */
  @InternalApi
  public synchronized void followFence(Runnable action) {
    fenceListeners.add(action);
    action.run();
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

  synchronized void decide(Roster roster, Map<String, Standing> heard) {
    View view = new View(roster, heard, System.nanoTime() - rosterNanos > SETTLING.toNanos());
    obstacles = UpgradeRules.obstacles(view);
    int floor = view.greatest(PROGRAM, Standing::floor);
    if (floor > PROGRAM) {
      end("the cluster needs Troupe " + name(floor) + "; upgrade this node");
      return;
    }
    Standing before = standing;
    Standing next = UpgradeRules.next(before, view);
    UpgradeRules.tooFarBehind(next, view).ifPresent(this::endBeside);
    try {
      file.update(before, next);
    } catch (IOException | JournalException e) {
      if (!hasWarned) {
        LOG.warn("cannot store the cluster version, and tries again each second: {}", e.toString());
      }
      hasWarned = true;
      return;
    }
    if (addressed != UpgradeRules.addressed(next)) {
      addressed = UpgradeRules.addressed(next);
      fenceListeners.forEach(Runnable::run);
    }
    standing = next;
    if (next.version() > before.version()) {
      LOG.info("the cluster version is {}", name(next.version()));
    }
  }

  /** Parts from a node whose program has no cluster version: one of the two has to go. */
  void refuse(String name, String address, boolean isNews) {
    if (standing.floor() < OLDEST) {
      endBeside(name);
      return;
    }
    if (isNews) {
      LOG.warn("{} is refused: it runs a Troupe before {}; upgrade it", name, name(OLDEST));
    }
    expel.accept(address);
  }

  private void endBeside(String name) {
    end(name + " runs an older Troupe, and " + TOO_FAR_BEHIND);
  }

  /** Ends a host's ActorSystem, whose other systems would mix their data with the cluster's. */
  @InternalApi
  public void endIfHosted(String why) {
    host.ifPresent(hosted -> end(why));
  }

  private synchronized void end(String why) {
    if (ended.isEmpty()) {
      ended = Optional.of(why);
      LOG.error("this ActorSystem ends: {}", why);
      system.terminate();
    }
  }
}
