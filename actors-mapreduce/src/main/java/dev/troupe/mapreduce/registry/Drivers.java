package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.version.CodeVersion;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Tracks whether each chain's driver lives, and chooses the worker for the next one. It is not
 * journaled: after a restart each driver has the whole time limit again.
 */
final class Drivers {

  /** On each worker, or as many as it has slots. They take none, but each has a JVM. */
  static final int FOR_A_WORKER = 4;

  /** Beyond those, for users who have no driver, so that one user's chains cannot take all. */
  private static final int FOR_FIRST_CHAINS = 2;

  /** In a row, each within {@link #SHORT_LIFE} and without a new step. */
  static final int MAX_LOSSES = 20;

  private static final Duration SHORT_LIFE = Duration.ofMinutes(2);

  private static final class Watch {
    long begunNanos;
    long heardNanos;
    boolean heard;
    boolean gone;
    String why = "";
    int steps;
    int crashes;
    int losses;
    OptionalLong withoutSpaceSince = OptionalLong.empty();
    final Set<String> withOtherCode = new HashSet<>();
  }

  private final NodeClock clock;
  private final MapReduceSettings settings;
  private final KnownWorkers workers;
  private final Map<String, Watch> watches = new HashMap<>();

  Drivers(NodeClock clock, MapReduceSettings settings, KnownWorkers workers) {
    this.clock = clock;
    this.settings = settings;
    this.workers = workers;
  }

  private Watch of(RegisteredChain chain) {
    Watch watch = watches.computeIfAbsent(chain.id(), id -> anew(new Watch()));
    if (watch.steps != chain.lastStep()) {
      watch.steps = chain.lastStep();
      watch.crashes = 0;
      watch.losses = 0;
    }
    return watch;
  }

  private Watch anew(Watch watch) {
    watch.begunNanos = clock.monotonicNanos();
    watch.heardNanos = watch.begunNanos;
    watch.heard = false;
    watch.gone = false;
    watch.withoutSpaceSince = OptionalLong.empty();
    return watch;
  }

  /** Takes a request of the chain's current driver. */
  void heard(RegisteredChain chain, DriverCall call) {
    Watch watch = of(chain);
    watch.heard = true;
    watch.heardNanos = clock.monotonicNanos();
    boolean crashed = call.kind() == DriverCall.Kind.CRASHED;
    if (!watch.gone && (crashed || call.kind() == DriverCall.Kind.LOST)) {
      watch.gone = true;
      watch.why = call.why();
      watch.crashes += crashed ? 1 : 0;
      if (CodeVersion.isRefusal(call.why())) {
        watch.withOtherCode.add(chain.driver().node());
      }
    }
  }

  Duration silence(RegisteredChain chain) {
    long heard = of(chain).heardNanos;
    return Duration.ofNanos(clock.monotonicNanos() - heard);
  }

  boolean needsDriver(RegisteredChain chain) {
    Watch watch = of(chain);
    return chain.waits()
        || watch.gone
        || clock.monotonicNanos() - watch.heardNanos > settings.workerTimeout().toNanos();
  }

  /** Why a chain that needs a driver gets no further one; empty if it does. */
  Optional<String> hopeless(RegisteredChain chain) {
    Watch watch = of(chain);
    if (watch.crashes >= chain.accepted().spec().attempts()) {
      return Optional.of(
          "the chain's own code has failed %s times: %s".formatted(watch.crashes, watch.why));
    }
    String why = watch.gone ? watch.why : "no answer from " + chain.driver().node();
    return watch.losses >= MAX_LOSSES
        ? Optional.of("the chain has lost its driver %s times: %s".formatted(watch.losses, why))
        : checkSpace(chain, watch);
  }

  /** A chain fails as a job does once all disks have been full for long, unless it commits. */
  private Optional<String> checkSpace(RegisteredChain chain, Watch watch) {
    List<WorkerReport> able =
        present().stream().filter(worker -> worker.takesOwnerOf(chain.id())).toList();
    if (chain.commits() || able.isEmpty() || able.stream().anyMatch(one -> one.full().isEmpty())) {
      watch.withoutSpaceSince = OptionalLong.empty();
      return Optional.empty();
    }
    long now = clock.monotonicNanos();
    watch.withoutSpaceSince = OptionalLong.of(watch.withoutSpaceSince.orElse(now));
    return now - watch.withoutSpaceSince.getAsLong() < settings.workerTimeout().toNanos()
        ? Optional.empty()
        : Optional.of(
            "no room on any worker, such as %s: %s"
                .formatted(able.get(0).worker().node(), able.get(0).full()));
  }

  void replaced(RegisteredChain chain) {
    Watch watch = of(chain);
    boolean early = watch.heardNanos - watch.begunNanos < SHORT_LIFE.toNanos();
    watch.losses = early && !chain.waits() ? watch.losses + 1 : 0;
    anew(watch);
  }

  /**
   * The node with the fewest drivers, and if possible neither one with other code nor the chain's
   * last one.
   *
   * @param taken the node of each other chain's driver
   * @param isFirst whether its owner has no other driver
   */
  Optional<String> choose(RegisteredChain chain, Collection<String> taken, boolean isFirst) {
    if (taken.size() >= settings.limits().jobsAtOnce()) {
      return Optional.empty();
    }
    ToLongFunction<String> drivers = node -> taken.stream().filter(node::equals).count();
    int extra = isFirst ? FOR_FIRST_CHAINS : 0;
    return present().stream()
        .filter(worker -> worker.slots() > 0)
        .filter(worker -> worker.takesOwnerOf(chain.id()))
        .filter(
            w -> drivers.applyAsLong(w.worker().node()) < Math.max(FOR_A_WORKER, w.slots()) + extra)
        .map(worker -> worker.worker().node())
        .min(
            Comparator.<String, Boolean>comparing(of(chain).withOtherCode::contains)
                .thenComparing(chain.driver().node()::equals)
                .thenComparingLong(drivers));
  }

  /** The worker of a driver that has not been heard of yet. */
  Optional<Address> toBeStarted(RegisteredChain chain) {
    return of(chain).heard
        ? Optional.empty()
        : present().stream()
            .map(WorkerReport::worker)
            .filter(worker -> worker.node().equals(chain.driver().node()))
            .findFirst();
  }

  private List<WorkerReport> present() {
    return workers.heardWithin(settings.heartbeatInterval().multipliedBy(2));
  }

  void forget(String chain) {
    watches.remove(chain);
  }

  void keepOnly(Collection<String> chains) {
    watches.keySet().retainAll(chains);
  }
}
