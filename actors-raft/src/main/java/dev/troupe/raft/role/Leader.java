package dev.troupe.raft.role;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.apply.RaftApplier;
import dev.troupe.raft.apply.Speculator;
import dev.troupe.raft.leader.Batch;
import dev.troupe.raft.leader.DeadlineTimer;
import dev.troupe.raft.leader.DivergedFollowers;
import dev.troupe.raft.leader.HeartbeatTimer;
import dev.troupe.raft.leader.LeaderReads;
import dev.troupe.raft.leader.LeadershipTransfer;
import dev.troupe.raft.leader.LeavingFollowers;
import dev.troupe.raft.leader.MembershipChange;
import dev.troupe.raft.leader.ReadRounds;
import dev.troupe.raft.leader.Replicator;
import dev.troupe.raft.leader.SnapshotSender;
import dev.troupe.raft.leader.Speculation;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent.EntriesAppended;
import dev.troupe.raft.log.SessionLimits;
import dev.troupe.raft.member.Backlog;
import dev.troupe.raft.member.ClientStreams;
import dev.troupe.raft.member.Compaction;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.ClientMessage.Propose;
import dev.troupe.raft.protocol.ClientMessage.Read;
import dev.troupe.raft.protocol.ClientMessage.Refusal;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.protocol.MemberProtocol.Timeout;
import dev.troupe.raft.protocol.Proposals;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.AppendAccepted;
import dev.troupe.raft.protocol.RaftMessage.AppendRejected;
import dev.troupe.raft.protocol.RaftMessage.ReadIndex;
import dev.troupe.raft.protocol.RaftMessage.SnapshotReply;
import dev.troupe.raft.rules.ReplicationRules;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Leader (§5.3): takes proposals, replicates them, commits what a majority has on disk, and answers
 * queries once a majority has confirmed that it still leads. Steps down when it does not hear from
 * a majority for an election timeout (thesis 6.2), so that its clients look elsewhere.
 */
final class Leader extends Role {

  private final Replicator replicator;
  private final Proposals proposals = new Proposals();
  private final ClientStreams streams = new ClientStreams();
  private final LeaderReads reads;
  private final long term;
  private final MembershipChange change;
  private final LeadershipTransfer transfer;
  private final Batch batch = new Batch();
  private final Speculation speculation;
  private final DivergedFollowers diverged;
  private final LeavingFollowers leaving;

  /** What this leader has appended of batches and not yet seen applied. */
  private final Backlog unapplied = new Backlog();

  private boolean flushScheduled;
  private final DeadlineTimer deadlines;
  private final HeartbeatTimer heartbeat;

  Leader(Member me) {
    super(me);
    ReadRounds rounds = new ReadRounds(me.settings().maxPendingReads());
    this.replicator = new Replicator(me, rounds);
    this.term = me.state().term();
    long firstIndex = me.log().lastIndex() + 1; // of the no-op of its term
    this.change = new MembershipChange(me, firstIndex, replicator, this::appendConfiguration);
    this.transfer = new LeadershipTransfer(me, replicator);
    this.reads = new LeaderReads(me, replicator, rounds, transfer, this::scheduleFlush);
    this.speculation = new Speculation(me, batch, proposals, this::appendTaken);
    this.diverged =
        new DivergedFollowers(me, replicator, transfer, this::isDrained, this::tickIfIdle);
    this.leaving = new LeavingFollowers(me, replicator);
    this.heartbeat = new HeartbeatTimer(me);
    this.deadlines = new DeadlineTimer(me);
    me.timers().cancel(Timeout.ELECTION);
    me.electionTimeouts().reset();
    heartbeat.start();
    me.clockSync().agreed();
    me.catchUp().aimAt(firstIndex);
    me.announce(name(), leader());
    SessionLimits limits = SessionLimits.of(me.settings().sessions());
    Entry noOp = Entry.noOp(term, me.stamp(), limits); // §8
    append(Entries.of(List.of(noOp.withGroupId(me.groupId().propose()))));
    if (me.state().configurationIndex() == 0) {
      appendConfiguration(me.configuration()); // from now on the log says who is in the group
    }
  }

  @Override
  public RoleName name() {
    return RoleName.LEADER;
  }

  @Override
  public Optional<String> leader() {
    return Optional.of(me.self());
  }

  @Override
  protected boolean hearsLeader() {
    return true; // itself, as long as a majority answers; see onTimeout
  }

  @Override
  protected void leave() {
    heartbeat.cancel();
    me.timers().cancel(Timeout.DEADLINE);
    me.timers().cancel(Timeout.PACING);
    reads.abandon();
    me.frames().left(term, streams);
    change.abandon();
    transfer.onSteppedDown();
    me.setup().share().hold(0, 0);
    speculation.abandon();
    batch.clear(); // never appended: their clients send them to the next leader
  }

  @Override
  protected Following followerOf(String from, long term) {
    if (term == me.state().term()) { // Figure 3, election safety
      throw new IllegalStateException(from + " and " + me.self() + " both lead term " + term);
    }
    return super.followerOf(from, term);
  }

  @Override
  protected Optional<RaftStatus.Leading> leading() {
    return Optional.of(
        new RaftStatus.Leading(
            unappliedBytes(),
            proposals.size() + batch.commands(),
            reads.waiting(),
            replicator.statuses()));
  }

  // ---- proposals

  @Override
  protected Behavior<Command> onPropose(Propose frame) {
    if (frame.term() != me.state().term()) {
      return super.onPropose(frame);
    }
    switch (streams.onFrame(frame)) {
      case IGNORE -> {}
      case GAP -> refuse(frame, Refusal.GAP);
      case TAKE -> take(frame);
    }
    return this;
  }

  /** Never behind what is stamped already, in the log or in the batch before it. */
  private long stamp() {
    return Math.max(me.stamp(), batch.lastTime());
  }

  private long unappliedBytes() {
    return batch.bytes() + unapplied.bytes();
  }

  private void take(Propose frame) {
    boolean busy =
        unappliedBytes() > me.settings().maxUncommittedBytes()
            || me.isBehind()
            || me.setup().share().isSpent();
    if (busy || holdsCommands()) {
      streams.refuse(frame);
      me.divergence().explainTo(frame.client());
      refuse(frame, busy ? Refusal.BUSY : Refusal.NOT_LEADER);
      if (busy) {
        me.setup().observer().refusedAsBusy(me.self());
      }
      return;
    }
    batch.add(frame, stamp(), me.log().lastIndex());
    sayWhatItHolds();
    scheduleFlush();
  }

  private boolean holdsCommands() {
    return transfer.isUnderWay() || diverged.holds() || leaving.takeTheMajority();
  }

  private void sayWhatItHolds() {
    me.setup().share().hold(unappliedBytes(), proposals.size() + batch.commands());
  }

  /** What has queued up in the mailbox behind the first proposal goes out with it. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      me.context().getSelf().tell(MemberProtocol.Flush.INSTANCE);
    }
  }

  @Override
  protected Behavior<Command> onFlush() {
    flushScheduled = false;
    if (!waitsForCommit()) {
      appendBatch();
    }
    reads.onFlush();
    return this;
  }

  /**
   * What comes up while entries of the group are on their way goes out together when those are
   * committed. Alone on its node a group is faster without: it has the next entries on their way
   * meanwhile. Among many, whose messages wait for one another, that would make a round of each
   * command, and a round costs the nodes as much with one command as with ten.
   */
  private boolean waitsForCommit() {
    return me.setup().network().savesRounds()
        && me.commitIndex() < me.log().lastIndex()
        && batch.bytes() < me.settings().maxAppendBytes();
  }

  private void appendBatch() {
    if (me.speculates()) {
      speculation.offerBatch();
    } else if (!batch.isEmpty()) {
      appendTaken(batch.takeAll(proposals));
    }
  }

  private void appendTaken(Entries entries) {
    append(entries);
    unapplied.handed(me.log().lastIndex(), entries.bytes());
  }

  @Override
  protected void onSpeculated(Speculator.Speculated result) {
    speculation.onSpeculated(result);
    scheduleFlush();
  }

  private boolean isDrained() {
    return batch.isEmpty() && !speculation.isUnderWay() && me.lastApplied() == me.log().lastIndex();
  }

  @Override
  protected boolean handsOverForStop() {
    return diverged.handsOverForStop();
  }

  /** To the followers first, then to our own disk: both are under way at the same time (10.2.1). */
  private void append(Entries entries) {
    for (Entries part : Entries.split(entries, me.settings().maxAppendBytes())) {
      me.record(new EntriesAppended(me.log().lastIndex(), part));
      replicator.replicate();
    }
    me.flush();
  }

  /** Counts from its append (§6), for who is sent this very entry as well. */
  private void appendConfiguration(Configuration configuration) {
    appendBatch(); // its waiters know their places
    long term = me.state().term();
    Entry entry =
        Entry.configuration(term, me.stamp(), configuration).withGroupId(me.groupId().propose());
    me.record(new EntriesAppended(me.log().lastIndex(), List.of(entry)));
    me.context().getLog().info("{} appends {}", me.self(), configuration);
    replicator.useConfiguration();
    replicator.replicate();
    me.flush();
  }

  private void refuse(Propose frame, Refusal reason) {
    me.sendToClient(frame.client(), frame.refused(reason, Optional.empty(), 0));
  }

  // ---- replies of followers

  @Override
  protected void onAccepted(AppendAccepted reply, long storage) {
    if (replicator.onAccepted(reply, storage)) { // mostly not, in an idle group
      advanceCommit();
    }
    reads.confirmReads();
    replicator.replicate(reply.from());
    change.step();
    transfer.step();
  }

  @Override
  protected void onRejected(AppendRejected reply, long storage) {
    replicator.onRejected(reply, storage);
    reads.confirmReads();
  }

  @Override
  protected void onSnapshotReply(SnapshotReply reply, long storage) {
    replicator.onSnapshotReply(reply, storage);
    if (reply.installed()) {
      diverged.onInstalled(reply.from());
    }
    advanceCommit();
    reads.confirmReads();
  }

  @Override
  protected Behavior<Command> onChunkRead(SnapshotSender.ChunkRead chunk) {
    replicator.onChunkRead(chunk);
    if (me.compaction().lacksEntry()) {
      tickIfIdle();
    }
    return this;
  }

  private void tickIfIdle() {
    if (batch.isEmpty()) {
      batch.add(Entry.tick(me.state().term(), stamp())); // says nothing but the time
      scheduleFlush();
    }
  }

  @Override
  protected void onSnapshotNeeded(RaftMessage.SnapshotNeeded ask) {
    diverged.onNeeded(ask);
  }

  @Override
  protected void onLeaving(RaftMessage.Leaving notice) {
    leaving.onLeaving(notice.from());
  }

  @Override
  protected Behavior<Command> onDurable() {
    advanceCommit();
    return this;
  }

  private void advanceCommit() {
    long commit =
        speculation.wholeBatches(
            ReplicationRules.commitIndex(me.state(), me.commitIndex(), replicator::matchIndex));
    if (commit > me.commitIndex()) {
      me.commitTo(commit, proposals);
      replicator.onCommitted();
      if (commit >= me.state().configurationIndex()) {
        onConfigurationCommitted();
      }
      scheduleFlush(); // queries may have waited for the first commit of this term
    }
  }

  private void onConfigurationCommitted() {
    replicator.dropDeparted();
    change.step();
    boolean settled = me.commitIndex() >= me.state().configurationIndex();
    if (settled && !me.isVoter()) { // §6: steps down once C_new is committed
      me.context().getSelf().tell(MemberProtocol.Timeout.REMOVED);
    }
  }

  // ---- who is in the group, and who leads it

  @Override
  protected Behavior<Command> onChangeMembers(AdminMessage.ChangeMembers ask) {
    change.begin(ask);
    return this;
  }

  @Override
  protected Behavior<Command> onTransferLeadership(AdminMessage.TransferLeadership ask) {
    appendBatch();
    replicator.release(); // clients wait until the successor has the whole log
    transfer.begin(ask);
    return this;
  }

  // ---- queries

  @Override
  protected Behavior<Command> onRead(Read read) {
    reads.onRead(read);
    return this;
  }

  @Override
  protected void onReadIndex(ReadIndex ask) {
    reads.onReadIndex(ask);
  }

  // ---- time

  @Override
  protected Behavior<Command> onTimeout(Timeout timeout) {
    if (timeout == Timeout.HEARTBEAT) {
      if (heartbeat.tellsOfSilence(replicator.hearsMajority())) {
        me.context().getLog().info("{} hears from no majority and steps down", me.self());
        return stepDown(me.state().term(), Optional.empty());
      }
      onHeartbeatDue();
      heartbeat.start();
    } else if (timeout == Timeout.DEADLINE) {
      onDeadline();
    } else if (timeout == Timeout.ROUND) {
      reads.onRoundTimer();
    } else if (timeout == Timeout.PACING) {
      replicator.onPacingTimer();
    } else if (timeout == Timeout.REMOVED && !me.isVoter()) {
      me.context().getLog().info("{} is no voter any more and steps down", me.self());
      transfer.handOver();
      return stepDown(me.state().term(), Optional.empty());
    }
    return this;
  }

  private void onHeartbeatDue() {
    reads.renewLease();
    replicator.onHeartbeatDue();
    me.compaction().onHeartbeat(this::transfer);
    deadlines.watchSkew();
    change.step();
    change.admitStorages();
    speculation.onHeartbeat();
    if (me.speculates() && isDrained()) {
      deadlines.start(); // for one that was held
    }
    diverged.step();
    transfer.step();
  }

  private void onDeadline() {
    // A behavior's timers are commands, and wait like the others.
    if (deadlines.isDue() && !(me.speculates() && holdsCommands())) {
      batch.add(Entry.tick(me.state().term(), stamp())); // once applied, the next deadline is known
      scheduleFlush();
    }
  }

  @Override
  protected Behavior<Command> onApplied(RaftApplier.Applied applied) {
    super.onApplied(applied);
    unapplied.applied(applied.index());
    sayWhatItHolds();
    deadlines.start();
    return this;
  }

  @Override
  protected Behavior<Command> onSnapshotTaken(RaftApplier.SnapshotTaken taken) {
    replicator.release(); // once the log is cut, a spare follower would need the snapshot
    return super.onSnapshotTaken(taken);
  }

  @Override
  protected Compaction.Transfer transfer() {
    return replicator.transfer();
  }
}
