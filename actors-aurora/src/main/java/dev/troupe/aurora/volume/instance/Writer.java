package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.InstanceInput;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.Cut;
import dev.troupe.aurora.volume.VolumeMessage.Follow;
import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.VolumeMessage.Survey;
import dev.troupe.aurora.volume.VolumeMessage.Surveyed;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The database instance that appends to the log, for as long as its epoch lasts. */
abstract sealed class Writer extends Instance {
  private static final Logger LOG = LoggerFactory.getLogger(Writer.class);

  Configuration configuration;

  private Writer(Parts parts, Configuration configuration) {
    super(parts);
    this.configuration = configuration;
  }

  @Override
  final Configuration configuration() {
    return configuration;
  }

  final long epoch() {
    return configuration.epoch().number();
  }

  /**
   * It fences the old writer, finds the end of the log, brings all before it to four segments, and
   * has the manager record the cut (§4.3). It replays nothing, so the volume's size plays no part.
   */
  static final class Recovering extends Writer {
    private final RecoveryRules rules;
    private long ticks;

    // Null until a read quorum has answered.
    private RecoveryRules.Outcome outcome;
    private LogWriter log;
    private boolean cutSent;

    Recovering(Parts parts, Configuration configuration) {
      super(parts, configuration);
      rules = new RecoveryRules(configuration.epoch().cut());
      configuration.copies().map(Copy::node).distinct().forEach(host::compareConfigurations);
      surveyAll();
    }

    /** With a read quorum alone it serves as a replica does, and keeps trying. */
    @Override
    Volume.State state() {
      boolean stuck = outcome != null && ticks > host.settings.timeoutTicks();
      return stuck && !log.hasQuorum() ? Volume.State.READ_ONLY : Volume.State.RECOVERING;
    }

    @Override
    InstanceReport report() {
      long vdl = pool.durable().lsn();
      return new InstanceReport(state(), epoch(), vdl, vdl, false, List.of(), List.of());
    }

    @Override
    Instance onConfiguration(Configuration now) {
      long next = now.epoch().number();
      if (next == epoch() + 1 && now.epoch().open()) {
        LOG.info("{} is the writer in epoch {}, from LSN {}", host.node, next, outcome.cut().lsn());
        return new Open(parts, now);
      }
      if (next != epoch()) {
        return new Fenced(parts, now);
      }
      configuration = now;
      if (log != null) {
        log.configure(now);
      }
      return this;
    }

    @Override
    Instance onTick() {
      ticks++;
      if (outcome == null) {
        surveyAll();
      } else {
        log.groups.forEach(GroupWriter::onTick);
        cutSent = false;
        proposeCut();
      }
      return this;
    }

    @Override
    Instance onInput(InstanceInput input) {
      if (input instanceof Ack ack && ack.epoch() == epoch()) {
        if (outcome == null) {
          survey(copy -> copy.id() == ack.segment());
        } else {
          log.onAck(ack);
          proposeCut();
        }
      } else if (input instanceof Surveyed answer && answer.epoch() == epoch()) {
        if (outcome == null && rules.take(answer)) {
          survey(copy -> copy.id() == answer.segment());
          rules.outcome(configuration).ifPresent(this::onOutcome);
        }
      }
      return this;
    }

    private void surveyAll() {
      survey(any -> true);
    }

    private void survey(Predicate<Copy> wanted) {
      for (ProtectionGroup group : configuration.groups()) {
        for (Copy member : group.members()) {
          OptionalLong after = rules.next(member.id());
          if (after.isPresent() && wanted.test(member)) {
            Survey survey = new Survey(epoch(), after.getAsLong());
            host.sendToSegment(member.node(), group.number(), member.id(), survey);
          }
        }
      }
    }

    private void onOutcome(RecoveryRules.Outcome found) {
      outcome = found;
      pool.follow(0, found.durable(), List.of());
      log = new LogWriter(host, configuration, found.durable());
      log.append(found.kept());
      proposeCut();
    }

    /** Were the cut recorded sooner, the loss of one disk could leave a hole below it. */
    private void proposeCut() {
      if (!cutSent && log.hasFourCopies(outcome.cut())) {
        cutSent = true;
        host.sendToManager(new Cut(configuration.volume(), epoch(), outcome.cut()));
      }
    }
  }

  /** What an open and a read-only writer both do: each keeps sending what is not yet durable. */
  abstract static sealed class Recovered extends Writer {
    final LogWriter log;
    private final ReplicaFeed replicas;

    private Recovered(Parts parts, Configuration configuration) {
      super(parts, configuration);
      log = new LogWriter(host, configuration, configuration.epoch().cut());
      replicas = new ReplicaFeed(host, configuration.epoch());
      parts.reads().completeness = log::reaches;
      pool.open(configuration.epoch());
    }

    private Recovered(Recovered before) {
      super(before.parts, before.configuration);
      log = before.log;
      replicas = before.replicas;
    }

    /** The state that fits the segments' last answers. */
    abstract Recovered byQuorum();

    @Override
    final InstanceReport report() {
      List<Long> proven = log.groups.stream().flatMap(GroupWriter::proven).toList();
      return new InstanceReport(
          state(), epoch(), log.vcl(), log.vdl().lsn(), false, proven, replicas.status());
    }

    @Override
    final Instance onConfiguration(Configuration now) {
      if (now.epoch().number() != epoch()) {
        return new Fenced(parts, now);
      }
      configuration = now;
      log.configure(now);
      pool.confirm(log.confirmedAt()); // a member that has left holds up no recovery
      return this;
    }

    @Override
    final Instance onTick() {
      pool.confirm(log.confirmedAt());
      if (state() == Volume.State.OPEN && !pool.holdsLease()) {
        log.groups.forEach(GroupWriter::probe);
      }
      replicas.onTick(log.vdl());
      log.oldestRead = replicas.oldestRead(pool.oldestRead());
      log.groups.forEach(GroupWriter::onTick);
      return byQuorum();
    }

    @Override
    final Instance onInput(InstanceInput input) {
      if (input == Signal.APPENDED) {
        log.append(pool.takeUnsent());
      } else if (input instanceof Ack ack && ack.epoch() == epoch()) {
        onAck(ack);
      } else if (input instanceof Follow follow && follow.volume() == configuration.volume()) {
        replicas.onFollow(follow, log.vdl());
      }
      return this;
    }

    private void onAck(Ack ack) {
      long before = log.vdl().lsn();
      List<RedoRecord> durable = log.onAck(ack);
      if (!pool.holdsLease()) {
        pool.confirm(log.confirmedAt());
        pool.wake();
      }
      if (!durable.isEmpty()) {
        host.meters.commits.add(durable.stream().filter(RedoRecord::ends).count());
        host.meters.pageBytes.add((long) durable.size() * Volume.PAGE_BYTES);
        pool.makeDurable(log.vdl(), durable);
        replicas.send(before, log.vdl(), durable);
        pool.wake();
      }
    }
  }

  /** It takes transactions. */
  static final class Open extends Recovered {
    private Open(Parts parts, Configuration configuration) {
      super(parts, configuration);
    }

    private Open(Recovered before) {
      super(before);
    }

    @Override
    Volume.State state() {
      return Volume.State.OPEN;
    }

    @Override
    Recovered byQuorum() {
      if (log.hasQuorum()) {
        return this;
      }
      LOG.warn("The database is read only: fewer than four segments of a group take writes");
      return new ReadOnly(this);
    }
  }

  /** It lacks a write quorum, and refuses transactions at once. */
  static final class ReadOnly extends Recovered {
    private ReadOnly(Recovered before) {
      super(before);
    }

    @Override
    Volume.State state() {
      return Volume.State.READ_ONLY;
    }

    @Override
    Recovered byQuorum() {
      if (!log.hasQuorum()) {
        return this;
      }
      LOG.info("The database takes writes again");
      return new Open(this);
    }
  }

  /** It has met a later epoch. Its waiting commits are in doubt, and it begins anew. */
  static final class Fenced extends Writer {
    private Fenced(Parts parts, Configuration configuration) {
      super(parts, configuration);
      LOG.info("{} is fenced by epoch {}", host.node, epoch());
      pool.abandonHead();
      parts.reads().completeness = (segment, tail) -> true;
      parts.context().getSelf().tell(Signal.RECONFIGURED);
    }

    @Override
    Volume.State state() {
      return Volume.State.FENCED;
    }

    @Override
    InstanceReport report() {
      return new InstanceReport(
          state(), epoch(), 0, pool.durable().lsn(), false, List.of(), List.of());
    }

    @Override
    Instance onConfiguration(Configuration now) {
      return new Replica.Attaching(parts, now).onConfiguration(now);
    }

    @Override
    Instance onTick() {
      return this;
    }

    @Override
    Instance onInput(InstanceInput input) {
      return this;
    }
  }
}
