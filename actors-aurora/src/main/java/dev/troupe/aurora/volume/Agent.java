package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.Recall;
import dev.troupe.aurora.volume.VolumeMessage.Recalled;
import dev.troupe.aurora.volume.VolumeMessage.ToAgent;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.annotation.InternalApi;

/**
 * A node's link to the manager. It sends the heartbeats, and passes each newer configuration on. It
 * touches no disk, so a slow one does not cost the writer its place.
 */
@InternalApi
public final class Agent extends AbstractBehavior<Agent.Input> {
  public static final String NAME = "aurora-agent";

  interface Input {}

  private enum Signal implements Input {
    TICK
  }

  private final Host host;
  private final Runnable onConfiguration;

  private long ticks;

  private Agent(ActorContext<Input> context, Host host, Runnable onConfiguration) {
    super(context);
    this.host = host;
    this.onConfiguration = onConfiguration;

    host.network.register(NAME, ToAgent.class, context.getSelf());
  }

  static Behavior<Input> create(Host host, Runnable onConfiguration) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Signal.TICK, host.settings.tick());
          return Behaviors.setup(context -> new Agent(context, host, onConfiguration));
        });
  }

  @Override
  public Receive<Input> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessage(Configured.class, this::onConfigured)
        .onMessage(Recall.class, recall -> onRecall())
        .build();
  }

  private Behavior<Input> onTick() {
    adopt(host.saved);
    if (++ticks % 2 == 0) {
      heartbeat();
    }
    return this;
  }

  private void heartbeat() {
    long disk = host.disk; // first, so that it never comes without the volume that is on it
    Configuration known = known();
    String zone = host.settings.zone();
    host.sendToManager(
        new Heartbeat(
            host.node,
            zone.isEmpty() ? host.node : zone,
            host.incarnation,
            known.volume(),
            known.version(),
            disk,
            host.settings.holdSegments(),
            host.full,
            host.isLaden(),
            host.instance,
            List.copyOf(host.segments.values())));
  }

  private Configuration known() {
    adopt(host.saved);
    return host.saved.isFounded() && isStranger() ? host.saved : host.configuration;
  }

  private Behavior<Input> onRecall() {
    host.sendToManager(new Recalled(host.node, known()));
    return this;
  }

  /** Whether the node's folder belongs to another volume than the one that it was told of. */
  private boolean isStranger() {
    return host.saved.volume() != host.configuration.volume();
  }

  private Behavior<Input> onConfigured(Configured told) {
    Configuration own = host.configuration;
    Configuration offered = told.configuration();
    adopt(offered);
    if (offered.version() < own.version()
        && (!offered.isFounded() || offered.volume() == own.volume())) {
      host.compareConfigurations(told.from());
    }
    return this;
  }

  private void adopt(Configuration offered) {
    Configuration own = host.configuration;
    if (offered.version() > own.version()
        && !offered.epoch().isBehind(own.epoch())
        && (!own.isFounded() || offered.volume() == own.volume())) {
      host.configuration = offered;
      onConfiguration.run();
    }
  }
}
