package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.InstanceInput;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.ToInstance;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * A node's database instance: one actor that is a {@link Replica}, or the {@link Writer} while the
 * manager has appointed it. This class is what all its states do. Nothing of it is durable.
 */
public abstract class Instance extends AbstractBehavior<InstanceInput> {

  public enum Signal implements InstanceInput {
    TICK,
    /** The host has a newer configuration. */
    RECONFIGURED,
    /** The pool has records to send. */
    APPENDED
  }

  /** What outlives each state. */
  record Parts(ActorContext<InstanceInput> context, Host host, BufferPool pool, PageReads reads) {}

  final Parts parts;
  final Host host;
  final BufferPool pool;

  Instance(Parts parts) {
    super(parts.context());
    this.parts = parts;
    this.host = parts.host();
    this.pool = parts.pool();
  }

  public static Behavior<InstanceInput> create(Host host, BufferPool pool) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context -> {
                  host.network.register(Host.INSTANCE, ToInstance.class, context.getSelf());
                  timers.startTimerWithFixedDelay(Signal.TICK, host.settings.tick());
                  Parts parts = new Parts(context, host, pool, new PageReads(host, pool));
                  return new Replica.Attaching(parts, Configuration.NONE);
                }));
  }

  abstract Volume.State state();

  /** As this state last took it from the host. */
  abstract Configuration configuration();

  abstract InstanceReport report();

  abstract Instance onTick();

  abstract Instance onConfiguration(Configuration now);

  /** Any other input. One that was meant for an earlier state is dropped. */
  abstract Instance onInput(InstanceInput input);

  @Override
  public final Receive<InstanceInput> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::handle).build();
  }

  private Behavior<InstanceInput> handle(InstanceInput input) {
    Instance next = this;
    if (input instanceof PageReads.Fetch fetch) {
      parts.reads().onFetch(fetch);
    } else if (input instanceof PageRead answer) {
      parts.reads().onAnswer(answer);
    } else if (input == Signal.RECONFIGURED) {
      next = onConfiguration(host.configuration);
    } else if (input == Signal.TICK) {
      parts.reads().onTick();
      next = onTick();
      pool.wake();
    } else {
      next = onInput(input);
    }
    if (next != this || input == Signal.TICK || input == Signal.RECONFIGURED) {
      next.publish();
    }
    return next;
  }

  private void publish() {
    Configuration known = configuration();
    Optional<String> writer = Optional.of(known.writer()).filter(name -> !name.isEmpty());
    host.instance = report();
    pool.setRole(new Volume.Role(state(), known.epoch().appointment(), writer));
  }

  /** Whether this very run of the node is to recover the volume. */
  final boolean isAppointed(Configuration now) {
    return now.writerIncarnation() == host.incarnation && !now.epoch().open();
  }
}
