package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.InstanceInput;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.Advance;
import dev.troupe.aurora.volume.VolumeMessage.AskDurable;
import dev.troupe.aurora.volume.VolumeMessage.Durable;
import dev.troupe.aurora.volume.VolumeMessage.Follow;
import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.VolumeMessage.Request;
import dev.troupe.aurora.volume.VolumeMessage.Survey;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A database instance that only reads (§4.2.4). It moves from one durable point to the next, so no
 * reader sees a part of a mini-transaction. Without a writer it asks the segments for that point.
 */
abstract sealed class Replica extends Instance {
  private final Set<Long> answered = new HashSet<>();
  private Configuration configuration;
  private Point highest = Point.ZERO;
  private long silentTicks;

  private Replica(Parts parts, Configuration configuration) {
    super(parts);
    this.configuration = configuration;
  }

  /** It does not know how old its state is, and serves no snapshot. */
  static final class Attaching extends Replica {
    Attaching(Parts parts, Configuration configuration) {
      super(parts, configuration);
    }

    @Override
    Volume.State state() {
      return Volume.State.ATTACHING;
    }

    @Override
    Replica attached() {
      return new Following(this);
    }
  }

  /** It serves snapshots at the last durable point that it has learnt. */
  static final class Following extends Replica {
    private Following(Replica before) {
      super(before.parts, before.configuration);
      super.silentTicks = before.silentTicks;
    }

    @Override
    Volume.State state() {
      return Volume.State.FOLLOWING;
    }

    @Override
    Replica attached() {
      pool.wake();
      return this;
    }
  }

  /** The state after it has learnt a durable point. */
  abstract Replica attached();

  @Override
  final Configuration configuration() {
    return configuration;
  }

  @Override
  final InstanceReport report() {
    long epoch = configuration.epoch().number();
    return new InstanceReport(
        state(), epoch, 0, pool.durable().lsn(), isWriterSilent(), List.of(), List.of());
  }

  private boolean isWriterSilent() {
    return silentTicks >= host.settings.timeoutTicks();
  }

  @Override
  final Instance onConfiguration(Configuration now) {
    if (isAppointed(now)) {
      return new Writer.Recovering(parts, now);
    }
    configuration = now;
    follow(0);
    return this;
  }

  @Override
  final Instance onTick() {
    if (++silentTicks > 2) {
      follow(0);
    }
    if (isWriterSilent() && silentTicks % 3 == 0) {
      askSegments(new AskDurable());
    }
    if (state() == Volume.State.ATTACHING && !configuration.epoch().open()) {
      // It may have been the writer, and its successor need not wait until that lease has run out.
      askSegments(new Survey(configuration.epoch().number(), Long.MAX_VALUE));
    }
    return this;
  }

  private void askSegments(Request request) {
    for (ProtectionGroup group : configuration.groups()) {
      group.nodes().forEach(to -> host.sendToSegment(to, group.number(), ToStorage.ALL, request));
    }
  }

  private void follow(long askedAt) {
    if (configuration.epoch().open()) {
      long lsn = pool.durable().lsn();
      host.send(
          configuration.writer(),
          Host.INSTANCE,
          new Follow(configuration.volume(), host.node, lsn, pool.oldestRead(), askedAt));
    }
  }

  @Override
  final Instance onInput(InstanceInput input) {
    if (!configuration.isFounded()) {
      return this; // meant for an earlier run of this node
    }
    if (input instanceof Advance advance) {
      return onAdvance(advance);
    }
    return input instanceof Durable answer ? onDurable(answer) : this;
  }

  private Instance onAdvance(Advance advance) {
    silentTicks = 0;
    pool.follow(advance.from(), advance.to(), advance.records());
    if (advance.askedAt() != 0) {
      follow(advance.askedAt());
    }
    return attached();
  }

  /** The highest version of a read quorum wins. */
  private Instance onDurable(Durable answer) {
    answered.add(answer.segment());
    highest = highest.orLater(answer.durable());
    if (!configuration.groups().stream().allMatch(it -> it.isReadQuorum(answered::contains))) {
      return this;
    }
    answered.clear();
    pool.follow(0, highest, List.of());
    return attached();
  }
}
