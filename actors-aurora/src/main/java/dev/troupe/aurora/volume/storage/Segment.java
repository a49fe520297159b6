package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.SegmentInput;
import dev.troupe.aurora.volume.VolumeMessage.Ack;
import dev.troupe.aurora.volume.VolumeMessage.AskDurable;
import dev.troupe.aurora.volume.VolumeMessage.Copied;
import dev.troupe.aurora.volume.VolumeMessage.CopyPages;
import dev.troupe.aurora.volume.VolumeMessage.Durable;
import dev.troupe.aurora.volume.VolumeMessage.Gossip;
import dev.troupe.aurora.volume.VolumeMessage.InEpoch;
import dev.troupe.aurora.volume.VolumeMessage.Inspect;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.Pull;
import dev.troupe.aurora.volume.VolumeMessage.ReadPage;
import dev.troupe.aurora.volume.VolumeMessage.Request;
import dev.troupe.aurora.volume.VolumeMessage.SegmentReport;
import dev.troupe.aurora.volume.VolumeMessage.Survey;
import dev.troupe.aurora.volume.VolumeMessage.Surveyed;
import dev.troupe.aurora.volume.VolumeMessage.ToStorage;
import dev.troupe.aurora.volume.VolumeMessage.Write;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import dev.troupe.aurora.volume.storage.RedoJournal.Stored;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * One copy of a protection group (§3.3, Figure 4). It appends records and acknowledges them; all
 * else happens in the background. In each state it answers what it truly can, and the states differ
 * in how it catches up.
 */
abstract sealed class Segment extends AbstractBehavior<SegmentInput> {
  /** Ticks without news after which even a complete segment asks a peer. */
  private static final int GOSSIP_TICKS = 10;

  enum Signal implements SegmentInput {
    /** The journal has deleted all events. */
    ERASED
  }

  /**
   * @param crowded whether the node has more redo than it may keep
   */
  record Tick(boolean crowded) implements SegmentInput {}

  record Reconfigured(Configuration configuration) implements SegmentInput {}

  /** The end of a job on another thread. */
  record Finished(Runnable then) implements SegmentInput {}

  /** What a segment is, and what it works with. */
  record Parts(
      ActorContext<SegmentInput> context,
      Host host,
      PageStore store,
      long id,
      int group,
      Consumer<Object> journal) {

    <T> void offload(Supplier<T> job, BiConsumer<T, Throwable> then) {
      Executor blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
      context.pipeToSelf(
          CompletableFuture.supplyAsync(job, blocking),
          (result, failure) -> new Finished(() -> then.accept(result, failure)));
    }
  }

  /** What outlives each state. */
  static final class Memory {
    final Parts parts;
    final SegmentLog log;
    final SegmentPages pages;
    final LeaseGrant lease;
    Configuration configuration;
    boolean crowded;
    long oldestRead;
    long sentAt;
    long quietTicks;
    int peer;

    Memory(Parts parts, SegmentLog log, Configuration configuration) {
      this.parts = parts;
      this.log = log;
      this.pages = new SegmentPages(parts, log);
      this.lease = new LeaseGrant(parts.host());
      this.configuration = configuration;
      this.peer = parts.host().random.nextInt(ProtectionGroup.SEGMENTS);
    }
  }

  final Memory memory;
  final Host host;
  final long id;
  final SegmentLog log;
  final HotLog hot;
  final SegmentPages pages;
  private final int group;

  private Segment(Memory memory) {
    super(memory.parts.context());
    this.memory = memory;
    this.host = memory.parts.host();
    this.id = memory.parts.id();
    this.group = memory.parts.group();
    this.log = memory.log;
    this.hot = log.hot;
    this.pages = memory.pages;
  }

  /** It has each record that it knows of, but for those that are on their way. */
  static final class Complete extends Segment {
    private long knownAtLastTick;

    private Complete(Memory memory) {
      super(memory);
    }

    @Override
    SegmentState state() {
      return SegmentState.COMPLETE;
    }

    @Override
    Segment onTick() {
      if (hot.scl() < Math.min(knownAtLastTick, hot.known())) {
        return new FillingHoles(memory, true);
      }
      knownAtLastTick = hot.known();
      pages.mergeIfDue(memory.oldestRead, memory.crowded);
      if (memory.quietTicks % GOSSIP_TICKS == GOSSIP_TICKS - 1) {
        memory.peer++;
        pull(0);
      }
      return this;
    }
  }

  /** It asks its peers in turn for the records that it lacks (Figure 4, step 4). */
  static final class FillingHoles extends Segment {
    /** False after a start, until the writer or a peer has told how long the log is. */
    private boolean informed;

    private long goal;
    private long sclAtLastTick;

    FillingHoles(Memory memory, boolean informed) {
      super(memory);
      this.informed = informed;
      this.goal = hot.known();
      pull(0);
    }

    @Override
    SegmentState state() {
      return SegmentState.FILLING_HOLES;
    }

    @Override
    void onNews(Point durable) {
      informed = true;
      goal = Math.max(goal, durable.tail(memory.parts.group()));
    }

    @Override
    Segment onTick() {
      pages.mergeIfDue(memory.oldestRead, memory.crowded);
      if (informed && hot.scl() >= Math.min(goal, hot.known())) {
        return new Complete(memory);
      }
      memory.peer += hot.scl() == sclAtLastTick ? 1 : 0;
      sclAtLastTick = hot.scl();
      pull(0);
      return this;
    }
  }

  /**
   * Its peers have merged records that it lacks, so it copies the pages that have changed. It keeps
   * the writer's new records meanwhile, and then goes on from the oldest state that it was sent.
   */
  static final class Repairing extends Segment {
    private long target;
    private long next;
    private int silentTicks;
    private boolean done;

    private Repairing(Memory memory, long peerMerged) {
      super(memory);
      target = peerMerged;
      ask();
      pull(target);
    }

    @Override
    SegmentState state() {
      return SegmentState.REPAIRING;
    }

    private void ask() {
      silentTicks = 0;
      toPeer(new CopyPages(log.epoch(), id, hot.merged(), next));
    }

    @Override
    Segment onTick() {
      if (done) {
        return new FillingHoles(memory, true);
      }
      if (!pages.isWriting() && ++silentTicks > 2) {
        memory.peer++;
        ask();
      }
      pull(target);
      return this;
    }

    @Override
    Segment onGossip(Gossip gossip) {
      take(gossip, target);
      return this;
    }

    @Override
    void onCopied(Copied copied) {
      if (done || copied.from() != next || !pages.mayWrite()) {
        return;
      }
      if (copied.merged() < hot.merged()) {
        return; // its pages would lack records that are gone here
      }
      hot.learn(copied.durable());
      target = Math.min(target, copied.merged());
      host.meters.repairedPages.add(copied.scan().pages().size());
      pages.copy(
          copied.scan().pages(),
          () -> {
            next = copied.scan().next();
            if (next == PageStore.Scan.END) {
              pages.checkpoint(Math.max(target, hot.merged()), List::of, this::finish);
            } else {
              ask();
            }
          });
    }

    /** After an accepted loss no peer has the state that it was to copy. */
    @Override
    Segment onEpoch() {
      return hot.epoch().annuls(target) ? new FillingHoles(memory, true) : this;
    }

    private void finish() {
      done = true;
      acknowledge();
    }
  }

  abstract SegmentState state();

  abstract Segment onTick();

  /** The writer or a peer has told its durable point. */
  void onNews(Point durable) {}

  void onCopied(Copied copied) {}

  /** A new epoch is on the disk. */
  Segment onEpoch() {
    return this;
  }

  Segment onGossip(Gossip gossip) {
    if (gossip.merged() > hot.scl() && !pages.isWriting()) {
      return new Repairing(memory, gossip.merged());
    }
    take(gossip, 0);
    return this;
  }

  /** Asks for more at once if the answer was full. */
  final void take(Gossip gossip, long above) {
    onNews(gossip.durable());
    List<RedoRecord> records = gossip.records();
    long before = log.pendingBytes();
    log.append(gossip.durable(), records, memory.crowded);
    if (log.pendingBytes() > before) {
      host.meters.gossipedRecords.add(records.size());
      if (RedoRecord.bytes(records) >= host.settings.batchBytes()) {
        pull(Math.max(above, records.get(records.size() - 1).lsn()));
      }
    }
  }

  final void pull(long above) {
    HotLog.Hole hole = hot.firstHole(above);
    toPeer(new Pull(log.epoch(), id, hole.after(), hole.through()));
  }

  final void toPeer(Request request) {
    toPeer(memory.peer, request);
  }

  private void toPeer(int turn, Request request) {
    List<Copy> peers =
        memory.configuration.group(group).members().stream().filter(it -> it.id() != id).toList();
    Copy peer = peers.get(Math.floorMod(turn, peers.size()));
    host.sendToSegment(peer.node(), group, peer.id(), request);
  }

  @Override
  public final Receive<SegmentInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(ToStorage.class, this::onRequest)
        .onMessage(Stored.class, this::onStored)
        .onMessage(Tick.class, this::tick)
        .onMessage(Reconfigured.class, this::onReconfigured)
        .onMessage(Finished.class, this::onFinished)
        .build();
  }

  private Behavior<SegmentInput> onRequest(ToStorage message) {
    Request request = message.request();
    String from = message.from();
    if (request instanceof InEpoch stamped && stamped.epoch() != log.epoch()) {
      host.compareConfigurations(from); // this is how an old writer learns that it is fenced
    } else if (request instanceof Write write) {
      memory.lease.renew(from);
      onWrite(write);
    } else if (request instanceof ReadPage read) {
      onRead(from, read);
    } else if (request instanceof PageRead answer) {
      pages.mend(answer);
    } else if (request instanceof AskDurable) {
      host.send(from, Host.INSTANCE, new Durable(id, hot.durable()));
    } else if (log.isEpochDurable()) {
      return onRequestAboutLog(from, request);
    }
    return this;
  }

  private Behavior<SegmentInput> onRequestAboutLog(String from, Request request) {
    long batchBytes = host.settings.batchBytes();
    long epoch = log.epoch();
    Point durable = hot.durable();
    long merged = hot.merged();
    if (request instanceof Survey survey && memory.lease.admitsSurveyBy(from)) {
      Iterator<RedoRecord> rest =
          hot.between(Math.max(survey.after(), durable.lsn()), Long.MAX_VALUE);
      List<RedoRecord> batch = RedoRecord.batch(rest, batchBytes);
      Surveyed answer = new Surveyed(epoch, id, survey.after(), durable, batch, rest.hasNext());
      host.send(from, Host.INSTANCE, answer);
    } else if (request instanceof Pull pull) {
      List<RedoRecord> batch =
          pull.after() < merged
              ? List.of()
              : RedoRecord.batch(hot.between(pull.after(), pull.through()), batchBytes);
      host.sendToSegment(from, group, pull.asker(), new Gossip(epoch, durable, merged, batch));
    } else if (request instanceof CopyPages copy && merged > copy.since()) {
      pages.scan(
          copy.from(),
          copy.since(),
          scan ->
              host.sendToSegment(
                  from,
                  group,
                  copy.asker(),
                  new Copied(epoch, durable, merged, copy.from(), scan)));
    } else if (request instanceof Inspect question) {
      pages.inspect(question);
    } else if (request instanceof Copied copied) {
      onCopied(copied);
    } else if (request instanceof Gossip gossip) {
      return onGossip(gossip);
    }
    return this;
  }

  private void onWrite(Write write) {
    memory.quietTicks = 0;
    memory.sentAt = Math.max(memory.sentAt, write.sentAt());
    memory.oldestRead = Math.max(memory.oldestRead, write.oldestRead());
    onNews(write.durable());
    if (!log.append(write.durable(), write.records(), memory.crowded)) {
      acknowledge();
    }
  }

  private void onRead(String from, ReadPage read) {
    PageRead answer = pages.read(read.page(), read.tail());
    if (read.asker() == 0) {
      host.send(from, Host.INSTANCE, answer);
    } else {
      host.sendToSegment(from, group, read.asker(), answer);
    }
  }

  private Behavior<SegmentInput> onStored(Stored stored) {
    log.onStored(stored);
    acknowledge();
    if (stored.event() instanceof RedoJournal.EpochEntered) {
      pages.thaw();
      return onEpoch();
    }
    return this;
  }

  final void acknowledge() {
    if (log.isEpochDurable() && !memory.configuration.writer().isEmpty()) {
      Ack ack = new Ack(log.epoch(), group, id, hot.scl(), host.full, memory.sentAt);
      host.send(memory.configuration.writer(), Host.INSTANCE, ack);
    }
  }

  private Behavior<SegmentInput> tick(Tick tick) {
    memory.crowded = tick.crowded();
    memory.quietTicks++;
    pages.scrub(request -> toPeer(host.random.nextInt(), request));
    Segment next = onTick();
    SegmentState state = host.full ? SegmentState.FULL : next.state();
    host.segments.put(
        id,
        new SegmentReport(id, state, hot.scl(), hot.merged(), hot.bytes(), hot.epoch().firstLsn()));
    return next;
  }

  private Behavior<SegmentInput> onReconfigured(Reconfigured told) {
    Configuration now = told.configuration();
    if (SegmentLifecycle.isRemoved(id, now)) {
      return SegmentLifecycle.removing(memory.parts, pages::isWriting);
    }
    if (now.epoch().annuls(hot.merged())) { // a restart has ended the freeze of its pages
      return SegmentLifecycle.lost(
          memory.parts, "has merged commits that were given up", pages::isWriting);
    }
    memory.configuration = now;
    memory.sentAt = now.epoch().number() > log.epoch() ? 0 : memory.sentAt;
    log.enter(now.epoch());
    return this;
  }

  private Behavior<SegmentInput> onFinished(Finished job) {
    job.then().run();
    return this;
  }
}
