package dev.troupe.raft.leader;

import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.raft.member.Compaction;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.protocol.RaftMessage.AppendAccepted;
import dev.troupe.raft.protocol.RaftMessage.AppendEntries;
import dev.troupe.raft.protocol.RaftMessage.AppendRejected;
import dev.troupe.raft.protocol.RaftMessage.SnapshotReply;
import dev.troupe.raft.rules.ElectionRules;
import dev.troupe.raft.rules.ReplicationRules;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A leader's work on its followers (§5.3): keeps the pipeline to each of them full, goes back where
 * the logs do not agree, and sends a snapshot where the log no longer has what a follower lacks.
 */
public final class Replicator {

  /**
   * Election timeouts without any progress, after which a follower is taken to stand still; but see
   * {@link Progress#getsOn}.
   */
  private static final int PATIENCE = 10;

  /** Election timeouts after a stall, during which heartbeats are answered at once. */
  private static final int PROMPT_AFTER_STALL = 3;

  private final Member me;
  private final ReadRounds reads;
  private final Pacing pacing;
  private final SortedMap<String, Progress> followers = new TreeMap<>();

  // Where the log ended at the last two heartbeats.
  private long tickIndex;
  private long indexBeforeTick;

  public Replicator(Member me, ReadRounds reads) {
    this.me = me;
    this.reads = reads;
    this.pacing = new Pacing(me);
    this.tickIndex = me.log().lastIndex();
    useConfiguration();
  }

  // ---- who they are

  /**
   * Members that are new are sent the log from now on; those that left, until that is committed.
   */
  public void useConfiguration() {
    pacing.release(); // a member that leaves must get the entry before its commit
    for (String member : me.configuration().members().keySet()) {
      if (!member.equals(me.self())) {
        Progress follower = followers.computeIfAbsent(member, this::unheard);
        follower.counts = me.identity().counts(member, follower.storage);
      }
    }
  }

  private Progress unheard(String peer) {
    Progress follower = new Progress(peer, me.log().lastIndex() + 1, me.now());
    if (me.configuration().isVoter(peer)) {
      follower.storage = me.state().storageOf(peer);
    }
    return follower;
  }

  /** The storage that a member has answered from last. */
  long storage(String member) {
    return member.equals(me.self()) ? me.state().storage() : followers.get(member).storage;
  }

  /** False for a voter that is known to have another storage than the log names. */
  boolean counts(String member) {
    Progress follower = followers.get(member);
    return follower == null || (follower.counts && follower.storage != StorageIds.VACANT);
  }

  /** By voter, the storages that are up to date and that the log does not know. */
  SortedMap<String, Long> waitingStorages() {
    SortedMap<String, Long> waiting = new TreeMap<>();
    for (Progress follower : followers.values()) {
      if (!me.state().knows(follower.peer, follower.storage) && isCaughtUp(follower.peer)) {
        waiting.put(follower.peer, follower.storage);
      }
    }
    return waiting;
  }

  /** The configuration is committed: those who are not in it learn this, and nothing more. */
  public void dropDeparted() {
    if (followers.keySet().stream().allMatch(me.configuration()::isMember)) {
      return;
    }
    followers
        .values()
        .removeIf(
            follower -> {
              boolean departed = !me.configuration().isMember(follower.peer);
              if (departed) {
                heartbeat(follower);
              }
              return departed;
            });
  }

  // ---- sending

  /** Sends new entries to every follower, as far as its window and the pacing allow. */
  public void replicate() {
    pacing.onAppended();
    followers.values().forEach(this::replicate);
  }

  /** Sends the spare followers what the pacing holds back. */
  public void release() {
    if (pacing.isBusy()) {
      pacing.release();
      followers.values().forEach(this::replicate);
    }
  }

  public void onPacingTimer() {
    pacing.onTimer();
    followers.values().forEach(this::replicate);
    announceCommit();
  }

  public void replicate(String peer) {
    Progress follower = followers.get(peer);
    if (follower != null) { // it may have left the group
      replicate(follower);
    }
  }

  private void replicate(Progress follower) {
    if (follower.mode == Progress.Mode.SNAPSHOT) {
      return;
    }
    if (follower.nextIndex <= me.log().baseIndex()) { // also where all that was sent is lost
      startTransfer(follower);
      return;
    }
    while (follower.nextIndex <= me.log().lastIndex()
        && follower.mayHaveMore(me.settings())
        && !pacing.holdsBack(follower)) {
      Entries entries = me.log().slice(follower.nextIndex, me.settings().maxAppendBytes());
      long first = follower.nextIndex;
      send(follower, first - 1, entries);
      follower.sent(first - 1 + entries.size(), entries.bytes());
    }
  }

  private void send(Progress follower, long prevIndex, Entries entries) {
    me.send(follower.peer, message(follower, prevIndex, entries));
  }

  private AppendEntries message(Progress follower, long prevIndex, Entries entries) {
    long known = Math.max(prevIndex, 0);
    follower.commitSent = me.commitIndex();
    return new AppendEntries(
        me.self(),
        me.state().term(),
        known,
        known == 0 ? 0 : me.log().term(known),
        entries,
        me.commitIndex(),
        reads.round());
  }

  /** An empty AppendEntries to everyone: still the leader. */
  void heartbeat() {
    followers.values().forEach(this::heartbeat);
  }

  /** The same to one of them. */
  void heartbeat(String peer) {
    Progress follower = followers.get(peer);
    if (follower != null) { // it may have left the group
      heartbeat(follower);
    }
  }

  private void heartbeat(Progress follower) {
    send(follower, vouchedFor(follower), Entries.NONE);
  }

  /** As much as we may: a follower that lost a message will refuse it. */
  private long vouchedFor(Progress follower) {
    long prev = follower.nextIndex - 1;
    if (follower.mode == Progress.Mode.SNAPSHOT || !me.log().knows(prev)) {
      return me.log().knows(follower.matchIndex) ? follower.matchIndex : 0;
    }
    return prev;
  }

  /** The heartbeat timer has rung: also tries again what may have been lost. */
  public void onHeartbeatDue() {
    indexBeforeTick = tickIndex;
    tickIndex = me.log().lastIndex();
    long limit = me.settings().electionTimeoutMax().toNanos();
    for (Progress follower : followers.values()) {
      follower.probation.onHeartbeat(tickIndex, me.now(), limit);
      switch (follower.mode) {
        case PROBE -> follower.probing = false;
        case SNAPSHOT -> follower.transfer.onHeartbeat();
        case REPLICATE -> follower.forgetIfRestored(mostHeld());
      }
      AppendEntries heartbeat = message(follower, vouchedFor(follower), Entries.NONE);
      noteStall(follower);
      if (mayAnswerLate(follower)) {
        me.sendWithBeat(follower.peer, heartbeat);
      } else {
        me.sendSoon(follower.peer, heartbeat);
      }
      replicate(follower);
    }
  }

  /**
   * Answers come at most two beats apart unless a node stalls. On such a node, an answer that waits
   * for the beat may wait through the next stall too, and the leader would step down.
   */
  private void noteStall(Progress follower) {
    long now = me.now();
    if (now - follower.lastAck > me.settings().heartbeatInterval().toNanos() * 5 / 2) {
      follower.promptUntil =
          now + PROMPT_AFTER_STALL * me.settings().electionTimeoutMax().toNanos();
    }
  }

  /** No entry, read or lease waits for its answer, and this leader is far from stepping down. */
  private boolean mayAnswerLate(Progress follower) {
    long silenceAtNextBeat =
        me.now() - follower.lastAck + me.settings().heartbeatInterval().toNanos();
    return follower.mode == Progress.Mode.REPLICATE
        && follower.matchIndex == me.log().lastIndex()
        && me.now() - follower.promptUntil >= 0
        && !reads.isConfirming()
        && !me.settings().reads().lease()
        && silenceAtNextBeat < me.settings().electionTimeoutMax().toNanos() / 2;
  }

  public void onCommitted() {
    for (Progress follower : followers.values()) {
      follower.spare = follower.matchIndex < me.commitIndex();
    }
    announceCommit();
  }

  /**
   * When idle, followers learn at once what is committed; else the next entries tell them. Of a
   * group that saves rounds the next heartbeat does, too: half of all messages would be for this.
   */
  private void announceCommit() {
    if (defersCommits()) {
      return;
    }
    for (Progress follower : followers.values()) {
      boolean idle =
          follower.mode == Progress.Mode.REPLICATE && follower.matchIndex == me.log().lastIndex();
      if (idle && follower.commitSent < me.commitIndex()) {
        heartbeat(follower);
      }
    }
  }

  private boolean defersCommits() {
    return pacing.isBusy() || me.setup().network().savesRounds();
  }

  // ---- replies

  /**
   * @return true if its sender has more than was known: so more may be committed
   */
  public boolean onAccepted(AppendAccepted reply, long storage) {
    Progress follower = heardFrom(reply.from(), storage, reply.round());
    if (follower == null || follower.mode == Progress.Mode.SNAPSHOT) {
      return false;
    }
    boolean news = follower.accepted(reply.matchIndex());
    if (news) {
      follower.gotOn(me.now());
    }
    boolean upToDate = follower.matchIndex == me.log().lastIndex();
    if (upToDate && follower.commitSent < me.commitIndex() && !defersCommits()) {
      heartbeat(follower);
    }
    return news;
  }

  /** A follower is about to wait until it has applied what is committed by now. */
  void tellCommit(String peer) {
    Progress follower = followers.get(peer);
    if (follower == null) {
      return;
    }
    if (pacing.holdsBack(follower)) {
      follower.spare = false;
      replicate(follower);
    }
    if (follower.commitSent < me.commitIndex() && defersCommits()) {
      heartbeat(follower);
    }
  }

  /** §5.3: after a rejection, decrement nextIndex and try again; by whole terms (fast backup). */
  public void onRejected(AppendRejected reply, long storage) {
    Progress follower = heardFrom(reply.from(), storage, reply.round());
    boolean late = follower == null || reply.prevLogIndex() <= follower.matchIndex;
    if (late || follower.mode == Progress.Mode.SNAPSHOT) {
      return;
    }
    if (follower.mode == Progress.Mode.PROBE && reply.prevLogIndex() != follower.nextIndex - 1) {
      return; // answers an earlier probe
    }
    long next = ReplicationRules.nextIndexAfter(me.log(), reply);
    follower.become(Progress.Mode.PROBE);
    follower.nextIndex = Math.max(next, follower.matchIndex + 1);
    probe(follower);
  }

  private void probe(Progress follower) {
    if (follower.nextIndex > me.log().lastIndex()) {
      heartbeat(follower);
    } else {
      replicate(follower);
    }
  }

  private Progress heardFrom(String peer, long storage, long round) {
    Progress follower = followers.get(peer);
    if (follower != null && follower.storage != storage) { // what the other one had is gone
      follower = unheard(peer);
      follower.storage = storage;
      follower.counts = me.identity().counts(peer, storage);
      followers.put(peer, follower);
    }
    if (follower != null) {
      noteStall(follower);
      follower.lastAck = me.now();
      follower.ackedRound = Math.max(follower.ackedRound, round);
    }
    return follower;
  }

  // ---- snapshots

  /** For a follower that has the log, but cannot use it. */
  void sendSnapshot(String peer) {
    followers.get(peer).forgetTransfers();
    startTransfer(followers.get(peer));
  }

  boolean sendsSnapshot(String peer) {
    return followers.get(peer).transfer != null;
  }

  private void startTransfer(Progress follower) {
    follower.beginTransfer(new SnapshotSender(me, follower.peer));
    if (follower.transfersLost() > 1) {
      me.context()
          .getLog()
          .warn(
              "{} is sent a snapshot from the beginning for the {}th time, as it takes it more"
                  + " slowly than the log grows: {} bytes now",
              follower.peer,
              follower.transfersLost() + 1,
              me.log().bytes());
    }
    follower.transfer.start();
  }

  private long patience() {
    return PATIENCE * me.settings().electionTimeoutMax().toNanos();
  }

  /**
   * What a follower holds of the log without having applied it; its settings may be other ones.
   * Less where the node has many groups, in proportion to their logs: they cannot all be kept for
   * so long.
   */
  private long mostHeld() {
    long alone = me.settings().maxUncommittedBytes() + me.settings().maxInflightBytes();
    return (long) (alone * me.compaction().partOfLog());
  }

  /** How those do that are being sent a snapshot, or lack what has come up since. */
  public Compaction.Transfer transfer() {
    long now = me.now();
    long limit = me.settings().electionTimeoutMax().toNanos();
    Compaction.Transfer all = Compaction.Transfer.NONE;
    for (Progress follower : followers.values()) {
      boolean lacks = follower.needsSnapshot() && !isCaughtUp(follower.peer);
      if (lacks && now - follower.lastAck < limit) {
        if (follower.getsOn(now, patience())) {
          return Compaction.Transfer.GETS_ON;
        }
        all = follower.transfer == null ? all : Compaction.Transfer.UNDER_WAY;
      }
    }
    return all;
  }

  public void onChunkRead(SnapshotSender.ChunkRead chunk) {
    Progress follower = followers.get(chunk.peer());
    boolean current =
        follower != null
            && follower.transfer != null
            && chunk.term() == me.state().term()
            && follower.transfer.snapshot().equals(chunk.snapshot());
    if (current && !follower.transfer.send(chunk, reads.round())) {
      startTransfer(follower); // a newer snapshot has taken its place
    }
  }

  public void onSnapshotReply(SnapshotReply reply, long storage) {
    Progress follower = heardFrom(reply.from(), storage, reply.round());
    boolean current =
        follower != null
            && follower.transfer != null
            && follower.transfer.snapshot().index() == reply.index();
    if (!current) {
      return;
    }
    if (!reply.installed()) {
      if (follower.transfer.onReply(reply)) {
        follower.tookChunk(me.now());
      }
      return;
    }
    follower.endTransfer(me.now());
    follower.nextIndex = reply.index() + 1;
    follower.accepted(reply.index());
    probe(follower);
  }

  // ---- what the leader asks

  public SortedMap<String, RaftStatus.Follower> statuses() {
    SortedMap<String, RaftStatus.Follower> statuses = new TreeMap<>();
    followers.forEach(
        (peer, follower) -> statuses.put(peer, follower.status(me.log().lastIndex(), me.now())));
    return statuses;
  }

  /** matchIndex of a member, as far as it counts; our own is what is on our disk. */
  public long matchIndex(String member) {
    if (member.equals(me.self())) {
      return me.durableIndex();
    }
    return counts(member) ? followers.get(member).matchIndex : 0;
  }

  /** A quorum, ourselves included, has answered in this round or a later one. */
  boolean isConfirmed(long round) {
    return isQuorum(follower -> follower.ackedRound >= round);
  }

  /** A follower has answered in this round or a later one. */
  boolean hasAcked(String peer, long round) {
    Progress follower = followers.get(peer);
    return follower != null && follower.counts && follower.ackedRound >= round;
  }

  /** The latest round that a member has answered. */
  long ackedRound(String member) {
    return counts(member) ? followers.get(member).ackedRound : 0;
  }

  /** A quorum, ourselves included, has answered within {@link ElectionRules#patience}. */
  public boolean hearsMajority() {
    long now = me.now();
    long limit =
        ElectionRules.patience(
            me.self(),
            me.configuration(),
            voter -> now - followers.get(voter).lastAck,
            me.settings().electionTimeoutMax().toNanos());
    return isQuorum(follower -> now - follower.lastAck < limit);
  }

  private boolean isQuorum(Predicate<Progress> holds) {
    return me.configuration()
        .isQuorum(
            voter ->
                voter.equals(me.self()) || (counts(voter) && holds.test(followers.get(voter))));
  }

  /** It has the whole log. */
  boolean hasAll(String member) {
    Progress follower = followers.get(member);
    return follower != null && follower.counts && follower.matchIndex == me.log().lastIndex();
  }

  /** It lacks no more than what came up since the last heartbeat but one (thesis 4.2.1). */
  boolean isCaughtUp(String member) {
    Progress follower = followers.get(member);
    return member.equals(me.self())
        || (follower != null
            && follower.mode == Progress.Mode.REPLICATE
            && follower.matchIndex >= indexBeforeTick);
  }

  /** A learner has caught up, and answers in time. */
  boolean mayVote(String member) {
    return isCaughtUp(member)
        && (member.equals(me.self()) || followers.get(member).probation.isPassed());
  }

  /** The other voter with most of the log. */
  Optional<String> mostAdvancedVoter() {
    return followers.values().stream()
        .filter(follower -> me.configuration().voters().containsKey(follower.peer))
        .max(Comparator.comparingLong(follower -> matchIndex(follower.peer)))
        .map(follower -> follower.peer);
  }
}
