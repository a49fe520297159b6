package dev.troupe.cluster;

import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;

/**
 * Tracks which nodes of a replicated system are short of space. Its clients' nodes then refuse
 * growth while the quorum can still store deletions. Nothing is sent while all have space.
 */
@InternalApi
public final class QuorumSpace {
  /** A node repeats its shortage after each measurement. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(15);

  /** A group may serve before Pekko's cluster has formed and the directory shows its members. */
  private static final Duration FORMING = Duration.ofMinutes(1);

  /**
   * A node's lack of space.
   *
   * @param limit empty when it has space again
   * @param capped whether the operator's cap is the limit
   */
  @Growing
  record Shortage(String node, String limit, boolean capped) implements KryoMessage {}

  private final ClusterNode node;
  private final String name;
  private final long startedAtSecond;
  private final Supplier<List<Predicate<Directory.Node>>> groups;
  private final IntUnaryOperator dispensable;
  private final Map<String, Shortage> shortages = new TreeMap<>();
  private final ActorRef<Shortage> receiver;
  private volatile Optional<String> refusal = Optional.empty();

  /**
   * @param groups for each of its quorums, whether a node is a member
   * @param dispensable how many of so many such nodes a write quorum can do without
   */
  public QuorumSpace(
      ClusterNode node,
      String role,
      Supplier<List<Predicate<Directory.Node>>> groups,
      IntUnaryOperator dispensable) {
    this.node = node;
    this.name = role + "-room";
    this.startedAtSecond = node.system().uptime();
    this.groups = groups;
    this.dispensable = dispensable;
    Behavior<Shortage> behavior =
        Behaviors.withTimers(timers -> Behaviors.receiveMessage(told -> onShortage(told, timers)));
    receiver = node.system().systemActorOf(behavior, name, Props.empty());
    node.network().register(name, Shortage.class, receiver);
  }

  /** The nodes that a majority can do without. */
  public static int minority(int nodes) {
    return Math.max(0, nodes - 1) / 2;
  }

  /** Tells the listeners, and this node, whenever the account is short. */
  public void report(DiskAccount account, Predicate<Directory.Node> listens) {
    account.dependsOn(this::refusal);
    AtomicBoolean wasShort = new AtomicBoolean();
    account.afterEachCount(
        () -> {
          boolean isShort = account.isShort();
          if (wasShort.getAndSet(isShort) || isShort) {
            var own =
                new Shortage(node.name(), isShort ? account.limit() : "", account.belowCap() <= 0);
            receiver.tell(own);
            node.directory().nodes().values().stream()
                .filter(other -> listens.test(other) && !other.name().equals(node.name()))
                .forEach(other -> node.network().send(other.address(name), own));
          }
        });
  }

  /** The reason that the system must not grow now, if any. Any thread may ask, for each write. */
  public Optional<String> refusal() {
    return refusal;
  }

  private Behavior<Shortage> onShortage(Shortage told, TimerScheduler<Shortage> timers) {
    if (told.limit().isEmpty()) {
      shortages.remove(told.node());
    } else {
      shortages.put(told.node(), told);
      timers.startSingleTimer(told.node(), new Shortage(told.node(), "", false), FORGOTTEN_AFTER);
    }
    boolean forming = node.system().uptime() - startedAtSecond < FORMING.toSeconds();
    int expected = forming ? node.expectedVoters() : 0;
    refusal =
        groups.get().stream()
            .map(member -> node.directory().nodes().values().stream().filter(member).toList())
            .flatMap(holders -> decide(shortages, holders, expected, dispensable).stream())
            .findFirst();
    return Behaviors.same();
  }

  /**
   * One full disk stops nobody while a quorum works without it. A cap holds on every node.
   *
   * @param expected the least size of the group; members that are not known yet count as having
   *     space
   */
  static Optional<String> decide(
      Map<String, Shortage> shortages,
      Collection<Directory.Node> holders,
      int expected,
      IntUnaryOperator dispensable) {
    int spare = dispensable.applyAsInt(Math.max(expected, holders.size()));
    long unable =
        holders.stream().filter(it -> !it.reachable() || shortages.containsKey(it.name())).count();
    return holders.stream()
        .map(holder -> shortages.get(holder.name()))
        .filter(it -> it != null && (it.capped() || unable > spare))
        .findFirst()
        .map(it -> "no room on " + it.node() + ": " + it.limit());
  }
}
