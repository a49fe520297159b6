package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.VolumeMessage.Request;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.VolumeMessage.ToManager;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.annotation.InternalApi;

/** What the participants on one node share, and all that they know of the outside. */
@InternalApi
public final class Host {

  public static final String INSTANCE = "aurora-instance";

  public static final String STORAGE_NODE = "aurora-storage";

  public static final String MANAGER = "aurora-manager";

  public final String node;
  public final VolumeSettings settings;
  public final Network network;
  public final RandomGenerator random;
  public final long incarnation;
  public final Meters meters = new Meters();

  /** Only the {@link Agent} sets it. */
  public volatile Configuration configuration = Configuration.NONE;

  // What the next heartbeat says.
  public volatile long disk;
  public volatile Configuration saved = Configuration.NONE;
  public volatile boolean full;
  public volatile long undurableBytes;
  public volatile InstanceReport instance =
      new InstanceReport(Volume.State.ATTACHING, 0, 0, 0, false, List.of(), List.of());
  public final Map<Long, SegmentReport> segments = new ConcurrentSkipListMap<>();

  private final NodeClock clock;
  private final long startedAt;
  private final Predicate<String> isKnown;
  private final Supplier<Optional<String>> manager;

  /**
   * @param isKnown whether the network can find a node by its name
   * @param manager the node that has the manager, where known
   */
  Host(
      String node,
      VolumeSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Predicate<String> isKnown,
      Supplier<Optional<String>> manager) {
    this.node = node;
    this.settings = settings;
    this.network = network;
    this.clock = clock;
    this.random = random;
    this.isKnown = isKnown;
    this.manager = manager;
    this.incarnation = random.nextLong(1, Long.MAX_VALUE);
    this.startedAt = clock.monotonicNanos();
  }

  /** Nanoseconds since the start; above 0. */
  public long now() {
    return clock.monotonicNanos() - startedAt + 1;
  }

  public long deadline() {
    return now() + settings.callTimeout().toNanos();
  }

  /** Whether it has so much redo on its heap that the collector may stop it for long. */
  boolean isLaden() {
    long max =
        segments.values().stream()
            .mapToLong(SegmentReport::redoBytes)
            .reduce(undurableBytes, Math::max);
    return max / 2 > settings.mergeBytes();
  }

  Optional<String> manager() {
    return manager.get();
  }

  public void send(String to, String actor, VolumeMessage message) {
    if (to.equals(node) || isKnown.test(to)) {
      network.send(new Address(to, "", 0, actor), message);
    }
  }

  public void sendToManager(ToManager message) {
    manager().ifPresent(there -> send(there, MANAGER, message));
  }

  public void sendToSegment(String to, int group, long segment, Request request) {
    send(to, STORAGE_NODE, new ToStorage(configuration.volume(), node, group, segment, request));
  }

  /** Whichever of the two nodes has the older configuration gets the newer one. */
  public void compareConfigurations(String with) {
    send(with, Agent.NAME, new Configured(node, configuration));
  }
}
