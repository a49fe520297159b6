package dev.troupe.raft.role;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.apply.DivergenceFound;
import dev.troupe.raft.apply.QueriesRefused;
import dev.troupe.raft.apply.RaftApplier;
import dev.troupe.raft.apply.SnapshotRead;
import dev.troupe.raft.apply.Speculator;
import dev.troupe.raft.apply.StopsForGood;
import dev.troupe.raft.leader.SnapshotSender;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.log.StorageIds;
import dev.troupe.raft.member.AdminDesk;
import dev.troupe.raft.member.Compaction;
import dev.troupe.raft.member.FinalSnapshot;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.member.RaftStorage;
import dev.troupe.raft.member.SnapshotReceiver;
import dev.troupe.raft.member.Succession;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.AppendEntries;
import dev.troupe.raft.protocol.RaftMessage.InstallSnapshot;
import dev.troupe.raft.protocol.RaftMessage.RequestVote;
import dev.troupe.raft.protocol.RaftMessage.SnapshotReply;
import dev.troupe.raft.protocol.RaftMessage.VoteReply;
import dev.troupe.raft.rules.Decision;
import dev.troupe.raft.rules.ElectionRules;
import dev.troupe.raft.rules.GroupIdRules;
import dev.troupe.raft.rules.SnapshotRules;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.transport.HeartbeatHub;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * One of the states of Figure 4, as a behaviour. Here is what every role does alike; a subclass is
 * its role's row of the transition table, and overrides what it answers otherwise.
 */
public abstract class Role extends AbstractBehavior<Command> {

  public final Member me;

  protected Role(Member me) {
    super(me.context());
    this.me = me;
  }

  /** How it is called in a status. */
  public abstract RoleName name();

  /** The leader of this term, where known. */
  public abstract Optional<String> leader();

  /** The list of all cases, but that what comes by thousands a second is not looked up in it. */
  @Override
  public final Receive<Command> createReceive() {
    Receive<Command> all = allCases();
    return new Receive<>() {
      @Override
      public Behavior<Command> receiveMessage(Command message) throws Exception {
        if (message instanceof RaftMessage ofMember) {
          return onMemberMessage(ofMember);
        }
        if (message instanceof HeartbeatHub.Bundled bundled) {
          return onBundled(bundled);
        }
        if (message instanceof Parent.OfLife ofLife) {
          return onOfLife(ofLife);
        }
        return all.receiveMessage(message);
      }

      @Override
      public Behavior<Command> receiveSignal(Signal signal) throws Exception {
        return all.receiveSignal(signal);
      }
    };
  }

  private Receive<Command> allCases() {
    return newReceiveBuilder()
        .onMessage(RaftStorage.Persisted.class, m -> onPersisted())
        .onMessage(RaftApplier.Applied.class, this::onApplied)
        .onMessage(RaftApplier.Answered.class, this::onAnswered)
        .onMessage(ClientMessage.Propose.class, this::onPropose)
        .onMessage(ClientMessage.Read.class, this::onRead)
        .onMessage(
            ClientMessage.FetchReply.class,
            staying(ask -> me.tellApplier(new RaftApplier.Fetch(ask))))
        .onMessage(MemberProtocol.Flush.class, m -> onFlush())
        .onMessage(MemberProtocol.Timeout.class, this::onTimeout)
        .onMessage(SnapshotReceiver.Written.class, this::onChunkWritten)
        .onMessage(SnapshotSender.ChunkRead.class, this::onChunkRead)
        .onMessage(RaftApplier.SnapshotTaken.class, this::onSnapshotTaken)
        .onMessage(MemberProtocol.GetStatus.class, this::onGetStatus)
        .onMessage(AdminMessage.ChangeMembers.class, this::onChangeMembers)
        .onMessage(AdminMessage.AlterMembers.class, this::onAlterMembers)
        .onMessage(AdminMessage.TransferLeadership.class, this::onTransferLeadership)
        .onMessage(Succession.Overdue.class, staying(late -> me.succession().onOverdue()))
        .onMessage(AdminMessage.Ask.class, this::onAdminAsk)
        .onMessage(AdminMessage.Answer.class, staying(answer -> me.desk().onAnswer(answer)))
        .onMessage(AdminDesk.MadeWay.class, staying(way -> me.desk().onMadeWay(way, leader())))
        .onMessage(Speculator.Speculated.class, staying(this::onSpeculated))
        .onMessage(Speculator.Started.class, staying(started -> me.onSpeculates()))
        .onMessage(DivergenceFound.class, staying(found -> me.onDiverged(found, leader())))
        .onMessage(
            QueriesRefused.class, staying(refused -> me.divergence().explainTo(refused.client())))
        .onMessage(SnapshotRead.class, staying(read -> me.catchUp().onSnapshotBytes(read.bytes())))
        .onMessage(
            RaftApplier.SnapshotWanted.class,
            staying(wanted -> me.compaction().request(wanted.index(), transfer())))
        .onMessage(
            FinalSnapshot.Take.class,
            staying(take -> me.finalSnapshot().step(take, this::handsOverForStop, this::transfer)))
        .onMessage(MemberControl.Request.class, request -> request.at(this))
        .onSignal(Terminated.class, gone -> onChildStopped(gone))
        .onSignal(PreRestart.class, signal -> onFailure())
        .onSignal(PostStop.class, signal -> onEnd())
        .build();
  }

  /** For a message that changes no role. */
  private <M> org.apache.pekko.japi.function.Function<M, Behavior<Command>> staying(
      Consumer<M> handler) {
    return message -> {
      handler.accept(message);
      return this;
    };
  }

  private Behavior<Command> onMemberMessage(RaftMessage message) {
    return message instanceof RaftMessage.OfGroup signed
        ? onMemberMessage(signed.message(), signed.id())
        : onMemberMessage(message, Entry.NO_GROUP_ID);
  }

  private Behavior<Command> onMemberMessage(RaftMessage message, long groupId) {
    GroupIdRules.Verdict verdict = GroupIdRules.onMessage(me.state(), groupId, message.plain());
    Role role = this;
    switch (verdict) {
      case FOREIGN -> {
        me.groupId().onForeign(message);
        return !hearsLeader() && me.groupId().isOutnumbered() ? stopAsForeign() : this;
      }
      case TELL -> {
        me.groupId().tell(message);
        return this;
      }
      case UNPROVEN -> {
        boolean followsAnother = hearsLeader() && !leader().equals(Optional.of(message.from()));
        if (followsAnother || !me.groupId().isLacking()) {
          return this;
        }
      }
      case START_OVER -> {
        role = stepDown(me.state().term(), Optional.empty());
        me.record(new RaftEvent.EntriesAppended(0, Entries.NONE));
      }
      case TAKE, ADOPT ->
          role = me.identity().drawIfLate(message) ? stepDown(me.state().term(), leader()) : this;
    }
    if (verdict != GroupIdRules.Verdict.TAKE) {
      me.groupId().adopt(groupId);
    }
    me.groupId().onOwn(message.from());
    return message instanceof RaftMessage.FromStorage signed
        ? role.dispatch(signed.reply(), signed.storage())
        : role.dispatch(message, StorageIds.ORIGINAL);
  }

  private Behavior<Command> stopAsForeign() {
    leave();
    var why = new StopsForGood.OtherFounding(me.setup(), me.groupId().obstacle().orElseThrow());
    getContext().getLog().error("{}", why.getMessage());
    me.setup().network().onForeignFolder(why.getMessage());
    return stopForGood(why);
  }

  /** What members say to each other, the most frequent first. */
  private Behavior<Command> dispatch(RaftMessage message, long storage) {
    if (message instanceof AppendEntries m) {
      return onAppendEntries(m);
    } else if (message instanceof RaftMessage.AppendAccepted m) {
      return inTerm(m, () -> onAccepted(m, storage));
    } else if (message instanceof RaftMessage.AppendRejected m) {
      return inTerm(m, () -> onRejected(m, storage));
    } else if (message instanceof RaftMessage.ReadIndex m) {
      return inTerm(m, () -> onReadIndex(m));
    } else if (message instanceof RaftMessage.ReadIndexReply m) {
      return inTerm(m, () -> onReadIndexReply(m));
    } else if (message instanceof RequestVote m) {
      return onRequestVote(m);
    } else if (message instanceof VoteReply m) {
      return onVoteReply(m, m.from().equals(me.self()) || me.identity().counts(m.from(), storage));
    } else if (message instanceof InstallSnapshot m) {
      return onInstallSnapshot(m);
    } else if (message instanceof SnapshotReply m) {
      return inTerm(m, () -> onSnapshotReply(m, storage));
    } else if (message instanceof RaftMessage.SnapshotNeeded m) {
      return inTerm(m, () -> onSnapshotNeeded(m));
    } else if (message instanceof RaftMessage.Leaving m) {
      return inTerm(m, () -> onLeaving(m));
    } else if (message instanceof RaftMessage.TimeoutNow m) {
      return onTimeoutNow(m);
    } else if (message instanceof RaftMessage.TimeRequest m) {
      me.clockSync().onRequest(m);
    } else if (message instanceof RaftMessage.TimeReply m) {
      me.clockSync().onReply(m);
    }
    return this;
  }

  // ---- all servers, rule 2 (§5.1): a higher term makes a follower

  /**
   * Handles a message if it is of this term; steps down before a later one, ignores an earlier one.
   */
  private Behavior<Command> inTerm(RaftMessage message, Runnable handler) {
    if (message.term() > me.state().term()) {
      return stepDown(message.term(), Optional.empty());
    }
    if (message.term() == me.state().term()) {
      handler.run();
    }
    return this;
  }

  /** Becomes a follower in this term, which may be the current one. */
  protected final Following stepDown(long term, Optional<String> leader) {
    leave();
    if (term > me.state().term()) {
      me.record(new RaftEvent.TermAdvanced(term));
      me.flush();
    }
    return Following.of(me, leader);
  }

  /** Called before another role takes over. */
  protected void leave() {}

  final void startElectionTimer() {
    me.timers().startSingleTimer(MemberProtocol.Timeout.ELECTION, me.electionTimeout());
  }

  // ---- requests of other members

  private Behavior<Command> onRequestVote(RequestVote ask) {
    Decision decision = ElectionRules.onRequestVote(me.self(), me.state(), ask, hearsLeader());
    boolean higherTerm = !decision.events().isEmpty() && ask.term() > me.state().term();
    me.carryOut(decision, ask.from());
    boolean granted = decision.events().stream().anyMatch(RaftEvent.VoteCast.class::isInstance);
    if (higherTerm && !granted) {
      me.electionTimeouts().reset(); // who asks has not enough: it may be our turn
    }
    if (higherTerm || granted) {
      leave();
      return Following.of(me, Optional.empty()); // with a fresh timeout (§5.2)
    }
    return afterVoteReply(ask);
  }

  /** A request for a vote was answered, and neither term nor vote has changed by it. */
  protected Behavior<Command> afterVoteReply(RequestVote ask) {
    return this;
  }

  /** A leader was heard of within the least election timeout. */
  protected boolean hearsLeader() {
    return me.hasHeardLeader();
  }

  private Behavior<Command> onAppendEntries(AppendEntries message) {
    if (message.term() < me.state().term()) { // receiver's rule 1
      // Without its round: rounds are counted anew in each term, and this reply is of a later one.
      RaftMessage.AppendRejected reply =
          new RaftMessage.AppendRejected(
              me.self(), me.state().term(), message.prevLogIndex(), 0, 0, 0);
      me.whenDurable(() -> me.send(message.from(), reply));
      return this;
    }
    return followerOf(message.from(), message.term()).append(message);
  }

  private Behavior<Command> onInstallSnapshot(InstallSnapshot message) {
    if (message.term() < me.state().term()) {
      me.whenDurable(
          () ->
              me.send(
                  message.from(),
                  new SnapshotReply(
                      me.self(), me.state().term(), message.snapshot().index(), 0, false, 0)));
      return this;
    }
    return followerOf(message.from(), message.term()).receive(message);
  }

  /**
   * Just as if it had come alone; but that a follower's answer at once takes the same way back. A
   * leader's next message, and all that waits for the disk, does not.
   */
  private Behavior<Command> onBundled(HeartbeatHub.Bundled bundled) {
    me.answeringBundled(bundled.message().plain() instanceof AppendEntries);
    try {
      return onMemberMessage(bundled.message());
    } finally {
      me.answeringBundled(false);
    }
  }

  /** Whoever sends entries or a snapshot in a term leads it (§5.2). */
  protected Following followerOf(String leader, long term) {
    return stepDown(term, Optional.of(leader));
  }

  /** The configuration may say by now that this member has a say, or has none any more. */
  protected Behavior<Command> settle() {
    return this;
  }

  /** The leader wants this member to take over; only a follower can. */
  protected Behavior<Command> onTimeoutNow(RaftMessage.TimeoutNow message) {
    return this;
  }

  // ---- replies: only some roles wait for them

  /**
   * @param counts the log knows the storage that gives it
   */
  protected Behavior<Command> onVoteReply(VoteReply reply, boolean counts) {
    boolean late = reply.granted() && reply.preVote(); // bears a term that nobody is in yet
    return reply.term() > me.state().term() && !late
        ? stepDown(reply.term(), Optional.empty())
        : this;
  }

  protected void onAccepted(RaftMessage.AppendAccepted reply, long storage) {}

  protected void onRejected(RaftMessage.AppendRejected reply, long storage) {}

  protected void onSnapshotReply(SnapshotReply reply, long storage) {}

  protected void onSnapshotNeeded(RaftMessage.SnapshotNeeded ask) {}

  protected void onLeaving(RaftMessage.Leaving notice) {}

  protected void onSpeculated(Speculator.Speculated result) {}

  /** Whether it has something to hand over before it may stop. */
  protected boolean handsOverForStop() {
    return me.finalSnapshot().givesNotice(leader());
  }

  protected void onReadIndex(RaftMessage.ReadIndex ask) {}

  protected void onReadIndexReply(RaftMessage.ReadIndexReply reply) {}

  protected Behavior<Command> onChunkRead(SnapshotSender.ChunkRead chunk) {
    return this;
  }

  // ---- clients: only a leader serves them

  protected Behavior<Command> onPropose(ClientMessage.Propose frame) {
    // A client that is not refused hears of the new leader, or tries again.
    if (me.identity().remembers() && me.frames().mayRefuse(frame)) {
      me.sendToClient(
          frame.client(),
          frame.refused(ClientMessage.Refusal.NOT_LEADER, leader(), me.state().term()));
    }
    return this;
  }

  protected Behavior<Command> onRead(ClientMessage.Read read) {
    me.sendToClient(
        read.client(), read.refused(ClientMessage.Refusal.NOT_LEADER, leader(), me.state().term()));
    return this;
  }

  // ---- operators: only a leader serves them, and the others pass it on

  protected Behavior<Command> onChangeMembers(AdminMessage.ChangeMembers ask) {
    me.desk().forward(new AdminMessage.SetMembers(ask.target()), ask.replyTo(), leader());
    return this;
  }

  private Behavior<Command> onAlterMembers(AdminMessage.AlterMembers ask) {
    if (name() == RoleName.LEADER) {
      Configuration target = ask.edit().of(me.configuration());
      return onChangeMembers(new AdminMessage.ChangeMembers(target, ask.replyTo()));
    }
    me.desk().forward(ask.edit(), ask.replyTo(), leader());
    return this;
  }

  protected Behavior<Command> onTransferLeadership(AdminMessage.TransferLeadership ask) {
    me.desk().forward(new AdminMessage.Transfer(ask.target()), ask.replyTo(), leader());
    return this;
  }

  private Behavior<Command> onAdminAsk(AdminMessage.Ask ask) {
    if (!me.desk().isFirst(ask)) {
      return this; // the first one is answered, or will be
    }
    if (name() != RoleName.LEADER || !ask.isFor(me.state().term())) {
      me.desk().answer(ask, new GroupAdmin.NotLeader(leader()));
      return this;
    }
    Command command = ask.wish().with(me.desk().replyTo(ask));
    return Behavior.interpretMessage(this, getContext(), command);
  }

  // ---- our own children and timers

  private Behavior<Command> onOfLife(Parent.OfLife message) {
    if (!me.parent().isFor(message)) {
      return this;
    }
    if (message.message() instanceof RaftStorage.Persisted) { // as each write brings them
      return onPersisted();
    }
    if (message.message() instanceof RaftApplier.Applied applied) {
      return onApplied(applied);
    }
    return Behavior.interpretMessage(this, getContext(), message.message());
  }

  protected abstract Behavior<Command> onTimeout(MemberProtocol.Timeout timeout);

  protected Behavior<Command> onFlush() {
    return this;
  }

  private Behavior<Command> onPersisted() {
    me.onPersisted();
    return onDurable();
  }

  /** More of the log is on disk. */
  protected Behavior<Command> onDurable() {
    return this;
  }

  protected Behavior<Command> onApplied(RaftApplier.Applied applied) {
    me.onApplied(applied);
    me.compaction().startIfDue(transfer());
    return this;
  }

  private Behavior<Command> onAnswered(RaftApplier.Answered answered) {
    me.onAnswered(answered);
    return this;
  }

  /** Whether a follower needs the last snapshot. */
  protected Compaction.Transfer transfer() {
    return Compaction.Transfer.NONE;
  }

  protected Behavior<Command> onSnapshotTaken(RaftApplier.SnapshotTaken taken) {
    me.compaction().onTaken(taken);
    return this;
  }

  private Behavior<Command> onChunkWritten(SnapshotReceiver.Written written) {
    me.receiver().onWritten(written).ifPresent(reply -> answer(written, reply));
    return settle();
  }

  private void answer(SnapshotReceiver.Written written, SnapshotReceiver.Progress progress) {
    SnapshotMeta snapshot = written.snapshot();
    me.catchUp().onSnapshotBytes(progress.nextOffset());
    long reachable = me.divergence().reachableIndex();
    if (progress.complete() && !SnapshotRules.isStale(me.state(), snapshot, reachable)) {
      me.install(snapshot);
    }
    me.whenDurable(
        () ->
            me.send(
                written.leader(),
                new SnapshotReply(
                    me.self(),
                    written.term(), // that of its round: whoever leads a later term ignores it
                    snapshot.index(),
                    progress.nextOffset(),
                    progress.complete(),
                    written.round())));
  }

  private Behavior<Command> onGetStatus(MemberProtocol.GetStatus ask) {
    ask.replyTo().tell(me.status(name(), leader(), leading()));
    return this;
  }

  /** What only a leader knows. */
  protected Optional<RaftStatus.Leading> leading() {
    return Optional.empty();
  }

  private Behavior<Command> onFailure() {
    if (name() == RoleName.LEADER) {
      me.setup().observer().failedAsLeader(me.self(), me.state().term());
    }
    return onEnd();
  }

  private Behavior<Command> onEnd() {
    me.receiver().stop();
    me.setup().share().hold(0, 0);
    return this;
  }

  private Behavior<Command> onChildStopped(Terminated gone) {
    Optional<StopsForGood> forGood =
        gone instanceof ChildFailed failed ? StopsForGood.in(failed.getCause()) : Optional.empty();
    if (forGood.isEmpty()) {
      throw new MemberProtocol.StorageFailed(me.self() + " (" + gone.getRef().path().name() + ")");
    }
    return stopForGood(forGood.get());
  }

  /** Stops by itself: a supervisor of its own for this would cost something with each message. */
  private Behavior<Command> stopForGood(StopsForGood why) {
    me.setup().observer().stopped(me.self(), why.getMessage());
    return Behaviors.stopped();
  }
}
