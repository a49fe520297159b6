package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.SegmentInput;
import dev.troupe.aurora.volume.StorageNodeInput;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import dev.troupe.aurora.volume.storage.PageStore.Identity;
import dev.troupe.kryo.KryoCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * A node's disk. It is the parent of the segments that the configuration puts there, and passes
 * their messages on. If one of them fails, all start again from the disk.
 */
public final class StorageNode extends AbstractBehavior<StorageNodeInput> {

  public enum Signal implements StorageNodeInput {
    TICK,
    /** The host has a newer configuration. */
    RECONFIGURED
  }

  private record Ended(long segment) implements StorageNodeInput {}

  private record Child(long id, int group, ActorRef<SegmentInput> actor) {}

  private final Host host;
  private final Store disk;
  private final PageStore store;
  private final Map<Long, Child> segments = new TreeMap<>();

  /** Live messages give the segments of a group one copy of each record, and so does a replay. */
  private final Map<Long, RedoRecord> replayed = new ConcurrentHashMap<>();

  private Configuration configuration;

  /** Whether the disk was too full for the configuration. An older manager may ask for it. */
  private boolean isUnsaved;

  /** Counts down from the end of a segment to a look for what it could not delete. */
  private long ticksToSweep;

  private StorageNode(ActorContext<StorageNodeInput> context, Host host, Store disk) {
    super(context);
    this.host = host;
    this.disk = disk;
    this.store = new PageStore(disk, KryoCodec.of(context.getSystem()));
    Identity identity = store.identity().orElseGet(this::format);
    configuration = identity.configuration();

    host.full = !disk.hasSpaceToShrink();
    host.saved = configuration;
    host.disk = identity.disk();
    spawnSaved();
    spawnNew();
    host.network.register(Host.STORAGE_NODE, ToStorage.class, context.getSelf());
  }

  public static Behavior<StorageNodeInput> create(Host host, Supplier<Store> open) {
    Behavior<StorageNodeInput> started =
        Behaviors.withTimers(
            timers ->
                Behaviors.setup(
                    context -> {
                      timers.startTimerWithFixedDelay(Signal.TICK, host.settings.tick());
                      Store disk = open.get();
                      try {
                        return new StorageNode(context, host, disk);
                      } catch (RuntimeException e) {
                        disk.close();
                        throw e;
                      }
                    }));
    return Behaviors.supervise(started)
        .onFailure(
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0)
                .withStashCapacity(0));
  }

  private Identity format() {
    Identity fresh = new Identity(host.random.nextLong(1, Long.MAX_VALUE), Configuration.NONE);
    store.save(fresh);
    return fresh;
  }

  @Override
  public Receive<StorageNodeInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(ToStorage.class, this::onMessage)
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessageEquals(Signal.RECONFIGURED, this::reconfigure)
        .onMessage(Ended.class, this::onEnded)
        .onSignal(PreRestart.class, signal -> end())
        .onSignal(PostStop.class, signal -> end())
        .build();
  }

  private Behavior<StorageNodeInput> onMessage(ToStorage message) {
    boolean found = false;
    if (message.volume() == configuration.volume()) {
      for (Child child : segments.values()) {
        if (child.group() == message.group()
            && (message.segment() == ToStorage.ALL || message.segment() == child.id())) {
          child.actor().tell(message);
          found = true;
        }
      }
    }
    if (!found) {
      host.compareConfigurations(message.from());
    }
    return this;
  }

  private Behavior<StorageNodeInput> onTick() {
    host.full = !disk.hasSpaceToShrink();
    if (host.segments.size() >= segments.size()) {
      replayed.clear();
    }
    if (--ticksToSweep == 0) {
      spawnSaved();
    }
    Map<Integer, Long> redoOfGroup = new HashMap<>();
    for (Child child : segments.values()) {
      SegmentReport report = host.segments.get(child.id());
      redoOfGroup.merge(child.group(), report == null ? 0 : report.redoBytes(), Math::max);
    }
    long redo = redoOfGroup.values().stream().mapToLong(Long::longValue).sum();
    Segment.Tick tick = new Segment.Tick(redo > host.settings.maxRedoBytes());
    segments.values().forEach(child -> child.actor().tell(tick));
    return reconfigure();
  }

  /** It is saved first, so that a node can serve reads after a start without the manager. */
  private Behavior<StorageNodeInput> reconfigure() {
    Configuration now = host.configuration;
    boolean isOwn = !configuration.isFounded() || configuration.volume() == now.volume();
    if (isOwn && now.version() > configuration.version()) {
      isUnsaved = host.full && configuration.isFounded();
      if (!isUnsaved) {
        store.save(new Identity(host.disk, now));
      }
      configuration = now;
      host.saved = now;
      segments.values().forEach(child -> child.actor().tell(new Segment.Reconfigured(now)));
      spawnNew();
    } else if (isUnsaved && !host.full) {
      store.save(new Identity(host.disk, configuration));
      isUnsaved = false;
    }
    return this;
  }

  private void spawnSaved() {
    Map<Long, Checkpoint> saved = store.checkpoints();
    saved.keySet().removeAll(segments.keySet());
    saved.forEach(this::spawn);
  }

  private void spawnNew() {
    for (ProtectionGroup group : configuration.groups()) {
      for (Copy copy : group.copies()) {
        if (copy.disk() == host.disk && !segments.containsKey(copy.id())) {
          spawn(copy.id(), new Checkpoint(group.number(), 0, Epoch.NONE, Point.ZERO, 0));
        }
      }
    }
  }

  private void spawn(long id, Checkpoint saved) {
    UnaryOperator<RedoRecord> shared = it -> replayed.computeIfAbsent(it.lsn(), lsn -> it);
    ActorRef<SegmentInput> actor =
        getContext()
            .spawn(
                SegmentLifecycle.start(host, store, id, saved, configuration, shared),
                "segment-" + id,
                DispatcherSelector.fromConfig(VolumeSettings.DISPATCHER));
    getContext().watchWith(actor, new Ended(id));
    segments.put(id, new Child(id, saved.group(), actor));
  }

  private Behavior<StorageNodeInput> onEnded(Ended ended) {
    if (segments.remove(ended.segment()) != null
        && !SegmentLifecycle.isRemoved(ended.segment(), configuration)) {
      throw new IllegalStateException("segment " + ended.segment() + " has failed");
    }
    ticksToSweep = 2 * host.settings.timeoutTicks();
    return this;
  }

  private Behavior<StorageNodeInput> end() {
    // The supervisor would stop them in an order that no seed decides.
    segments.values().forEach(child -> getContext().stop(child.actor()));
    host.network.unregister(Host.STORAGE_NODE);
    host.segments.clear();
    disk.close();
    return this;
  }
}
