package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.SegmentInput;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import dev.troupe.aurora.volume.storage.RedoJournal.Appended;
import dev.troupe.aurora.volume.storage.RedoJournal.EpochEntered;
import dev.troupe.aurora.volume.storage.RedoJournal.Replayed;
import dev.troupe.aurora.volume.storage.RedoJournal.Stored;
import dev.troupe.aurora.volume.storage.Segment.Reconfigured;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a {@link Segment} starts from its disk, and how it leaves it. */
final class SegmentLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentLifecycle.class);

  private final Segment.Parts parts;
  private final Checkpoint saved;
  private final SegmentLog log;
  private final UnaryOperator<RedoRecord> shared;
  private final Configuration atStart;
  private Configuration configuration;
  private boolean replayed;

  private SegmentLifecycle(
      Segment.Parts parts,
      Checkpoint saved,
      Configuration configuration,
      UnaryOperator<RedoRecord> shared) {
    this.parts = parts;
    this.saved = saved;
    this.atStart = configuration;
    this.configuration = configuration;
    this.shared = shared;
    this.log = new SegmentLog(parts.host(), saved, parts.journal());
  }

  /**
   * @param saved with the event 0 for a segment that has never answered
   * @param shared gives the copy of a replayed record that the node's segments share
   */
  static Behavior<SegmentInput> start(
      Host host,
      PageStore store,
      long id,
      Checkpoint saved,
      Configuration configuration,
      UnaryOperator<RedoRecord> shared) {
    String name = "aurora-segment-" + Long.toHexString(host.disk) + "-" + id;
    return Behaviors.setup(
        context -> {
          var props = RedoJournal.props(name, host.settings.journalPlugin(), context.getSelf());
          var journal = Adapter.actorOf(context, props, "journal");
          Adapter.watch(context, journal);
          Consumer<Object> tell =
              it -> journal.tell(it, org.apache.pekko.actor.ActorRef.noSender());
          Segment.Parts parts = new Segment.Parts(context, host, store, id, saved.group(), tell);
          SegmentLifecycle incarnation = new SegmentLifecycle(parts, saved, configuration, shared);
          return Behaviors.receiveMessage(incarnation::whileStarting);
        });
  }

  private Behavior<SegmentInput> whileStarting(SegmentInput input) {
    if (input instanceof Reconfigured told) {
      configuration = told.configuration();
    } else if (input instanceof Stored stored) {
      log.onStored(new Stored(stored.number(), share(stored.event())));
      if (replayed) { // the checkpoint lies behind an event, so that the loss of the journal shows
        parts.store().save(parts.id(), log.checkpoint(0));
        return serve();
      }
    } else if (input instanceof Replayed end) {
      return onReplayed(end.lastEvent());
    }
    return Behaviors.same();
  }

  private RedoJournal.Event share(RedoJournal.Event event) {
    return event instanceof Appended appended
        ? new Appended(appended.durable(), appended.records().stream().map(shared).toList())
        : event;
  }

  private Behavior<SegmentInput> onReplayed(long lastEvent) {
    replayed = true;
    log.onReplayed(lastEvent);
    if (isRemoved(parts.id(), configuration)) {
      return removing(parts, () -> false);
    }
    if (lastEvent < saved.event()) {
      return lost(parts, "has lost its journal", () -> false);
    }
    if (saved.event() > 0) {
      return serve();
    }
    parts.journal().accept(new EpochEntered(configuration.epoch()));
    return Behaviors.same();
  }

  private Behavior<SegmentInput> serve() {
    parts.context().getSelf().tell(new Reconfigured(configuration));
    Segment.Memory memory = new Segment.Memory(parts, log, configuration);
    if (saved.event() > 0) { // it may have granted a lease just before it stopped
      boolean knowsHolder = atStart.epoch().open() && atStart.epoch().number() >= log.epoch();
      memory.lease.renew(knowsHolder ? atStart.writer() : "");
    }
    return new Segment.FillingHoles(memory, false);
  }

  /** Its disk does not have what the others count on, so it answers nobody until it is replaced. */
  static Behavior<SegmentInput> lost(Segment.Parts parts, String why, BooleanSupplier isWriting) {
    LOG.warn("Segment {} {}, and waits to be replaced", parts.id(), why);
    parts.host().segments.put(parts.id(), SegmentReport.away(parts.id()));
    return Behaviors.receiveMessage(
        input -> {
          if (input instanceof Segment.Finished job) {
            job.then().run();
          }
          return input instanceof Reconfigured told && isRemoved(parts.id(), told.configuration())
              ? removing(parts, isWriting)
              : Behaviors.same();
        });
  }

  /** A configuration from before the segment was made does not remove it. */
  static boolean isRemoved(long id, Configuration configuration) {
    return id < configuration.nextSegment()
        && configuration.copies().noneMatch(copy -> copy.id() == id);
  }

  /**
   * Deletes the events first: while its checkpoint is there, a start takes the removal up again.
   */
  static Behavior<SegmentInput> removing(Segment.Parts parts, BooleanSupplier isWriting) {
    parts.host().segments.remove(parts.id());
    parts.journal().accept(RedoJournal.Erase.INSTANCE);
    boolean[] erased = {false};
    return Behaviors.receiveMessage(
        input -> {
          erased[0] |= input == Segment.Signal.ERASED;
          if (input instanceof Segment.Finished job) {
            job.then().run();
          }
          if (!erased[0] || isWriting.getAsBoolean()) {
            return Behaviors.same();
          }
          parts.store().delete(parts.id());
          return Behaviors.stopped();
        });
  }
}
