package dev.troupe.raft.client;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.ClientMessage.Answer;
import dev.troupe.raft.protocol.ClientMessage.Answers;
import dev.troupe.raft.protocol.ClientMessage.FrameRefused;
import dev.troupe.raft.protocol.ClientMessage.Outcome;
import dev.troupe.raft.protocol.ClientMessage.QueryFailed;
import dev.troupe.raft.protocol.ClientMessage.ReadAnswers;
import dev.troupe.raft.protocol.ClientMessage.ReadRefused;
import dev.troupe.raft.protocol.ClientMessage.Refusal;
import dev.troupe.raft.protocol.ClientMessage.ReplyPart;
import dev.troupe.raft.protocol.CommandParts;
import dev.troupe.raft.protocol.LargeReplies;
import dev.troupe.raft.protocol.MemberProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A node's client of one group (§8): finds the leader by what the node's own member knows, sends it
 * commands in order and queries in batches, and sends them again to the next leader. Commands that
 * their callers did not number are numbered in a session of the client's own, so that none is
 * executed twice.
 */
public final class RaftClient extends AbstractBehavior<ClientCommand> {

  /** Calls of this node. */
  public record Submit(List<? extends Call> calls) implements ClientCommand {}

  /** Calls of this node for which there was no room. */
  record Refuse(List<? extends Call> calls) implements ClientCommand {}

  /** Who leads, from now on in place of what this node's member says. */
  public record Follow(Optional<String> leader, long term) implements ClientCommand {}

  /** Ends that. */
  public enum FollowMember implements ClientCommand {
    INSTANCE
  }

  private enum Flush implements ClientCommand {
    INSTANCE
  }

  private enum Tick implements ClientCommand {
    INSTANCE
  }

  private enum KeepAlive implements ClientCommand {
    INSTANCE
  }

  /** How long it takes at most to see that an answer is overdue; a time limit is seen sooner. */
  private static final long LONGEST_TICK = Duration.ofMillis(100).toNanos();

  private static final long SHORTEST_TICK = Duration.ofMillis(20).toNanos();

  private final ClientSetup setup;
  private final TimerScheduler<ClientCommand> timers;
  private final WriteStream writes;
  private final ReadQueue reads;
  private final ReplyAssembly parts;
  private Optional<String> leader = Optional.empty();
  private long leaderTerm;
  private boolean followsMember = true;
  private boolean memberServes = true; // presumed anew with each leader
  private Optional<MemberProtocol.RoleChanged> ofMember = Optional.empty();
  private boolean flushScheduled;
  private boolean ticking;
  private long tickDue;

  private RaftClient(
      ActorContext<ClientCommand> context,
      TimerScheduler<ClientCommand> timers,
      ClientSetup setup,
      ReplyAssembly parts) {
    super(context);
    this.setup = setup;
    this.parts = parts;
    this.timers = timers;
    long incarnation = setup.random().nextLong();
    this.writes = new WriteStream(setup, incarnation);
    this.reads = new ReadQueue(setup, incarnation);
    setup.bounds().onAfterwards(this::scheduleFlush);
    Duration quarter = setup.settings().sessions().timeout().dividedBy(4);
    // A session may last longer than a timer can.
    timers.startTimerWithFixedDelay(
        KeepAlive.INSTANCE,
        KeepAlive.INSTANCE,
        quarter.toDays() > 0 ? Duration.ofDays(1) : quarter);
  }

  public static Behavior<ClientCommand> create(ClientSetup setup) {
    return create(setup, new ReplyAssembly());
  }

  public static Behavior<ClientCommand> create(ClientSetup setup, ReplyAssembly parts) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RaftClient(context, timers, setup, parts)));
  }

  @Override
  public Receive<ClientCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(Submit.class, this::onSubmit)
        .onMessage(Refuse.class, this::onRefuse)
        .onMessage(Answers.class, this::onAnswers)
        .onMessage(ReadAnswers.class, this::onReadAnswers)
        .onMessage(Flush.class, flush -> onFlush())
        .onMessage(ReplyPart.class, this::onReplyPart)
        .onMessage(FrameRefused.class, this::onFrameRefused)
        .onMessage(ReadRefused.class, this::onReadRefused)
        .onMessage(QueryFailed.class, this::onQueryFailed)
        .onMessage(ClientMessage.NotServing.class, this::onNotServing)
        .onMessage(MemberProtocol.RoleChanged.class, this::onRoleChanged)
        .onMessage(Follow.class, this::onFollow)
        .onMessage(FollowMember.class, again -> onFollowMember())
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(KeepAlive.class, keepAlive -> onKeepAlive())
        .build();
  }

  private Behavior<ClientCommand> onRefuse(Refuse refuse) {
    setup.bounds().refuse(refuse.calls());
    setup.bounds().leaveRefused(refuse.calls().size());
    return this;
  }

  private Behavior<ClientCommand> onSubmit(Submit submit) {
    for (Call call : submit.calls()) {
      int size = call.payload().length;
      if (size > setup.settings().maxCommandBytes()) {
        if (call.mayBeLarge() && size <= CommandParts.largestCommand(setup.settings())) {
          writes.addInParts(call);
        } else {
          setup.bounds().fail(call, CallFailure.TOO_LARGE);
        }
      } else if (call.kind() == Call.Kind.READ) {
        reads.add(call);
      } else {
        writes.add(call);
      }
    }
    scheduleFlush();
    startTick();
    return this;
  }

  /** One timer for all that is under way, however soon it is answered: calls come by thousands. */
  private void startTick() {
    long next = Math.min(LONGEST_TICK, setup.settings().client().retryInterval().toNanos());
    next = Math.min(next, Math.min(writes.nanosToNext(), reads.nanosToNext()));
    next = Math.max(next, SHORTEST_TICK);
    long due = setup.now() + next;
    if (!ticking || due - tickDue < -SHORTEST_TICK) {
      ticking = true;
      tickDue = due;
      timers.startSingleTimer(Tick.INSTANCE, Tick.INSTANCE, Duration.ofNanos(next));
    }
  }

  /** What has queued up in the mailbox goes out together. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      getContext().getSelf().tell(Flush.INSTANCE);
    }
  }

  private Behavior<ClientCommand> onFlush() {
    flushScheduled = false;
    setup.bounds().runAfterwards();
    leader.ifPresent(
        to -> {
          writes.send(to, leaderTerm);
          boolean atMember = followsMember && memberServes && setup.settings().reads().atMember();
          reads.send(atMember ? setup.node() : to);
        });
    return this;
  }

  private Behavior<ClientCommand> onAnswers(Answers answers) {
    if (writes.isOurs(answers.incarnation())) {
      for (Answer answer : answers.answers()) {
        writes.onAnswer(answer);
      }
      scheduleFlush();
    }
    return this;
  }

  private Behavior<ClientCommand> onReadAnswers(ReadAnswers answers) {
    reads.onAnswers(answers);
    scheduleFlush();
    return this;
  }

  private Behavior<ClientCommand> onReplyPart(ReplyPart part) {
    boolean awaited = isAwaited(part.query(), part.number(), part.place());
    if (!writes.isOurs(part.incarnation()) || !awaited) {
      return this;
    }
    int before = parts.received(part);
    parts
        .add(part)
        .ifPresent(
            reply -> {
              if (part.query()) {
                reads.onAnswer(part.number(), part.place(), reply, part.state());
              } else {
                writes.onAnswer(new Answer(part.number(), Outcome.REPLY, reply));
              }
            });
    if (LargeReplies.fetchesMore(part, before, parts.received(part))) {
      leader.ifPresent(to -> writes.fetchReply(to, part.number(), parts.received(part)));
    }
    scheduleFlush();
    return this;
  }

  private boolean isAwaited(boolean query, long number, int place) {
    return query ? reads.isAwaited(number, place) : writes.isAwaited(number);
  }

  private Behavior<ClientCommand> onFrameRefused(FrameRefused refused) {
    if (writes.isOurs(refused.incarnation()) && writes.onRefused(refused)) {
      if (refused.reason() == Refusal.GAP) {
        writes.startOver();
        scheduleFlush();
      } else if (!follow(refused.leader(), refused.term())) {
        writes.pause();
        startTick();
      }
    }
    return this;
  }

  private Behavior<ClientCommand> onReadRefused(ReadRefused refused) {
    if (reads.onRefused(refused) && !follow(refused.leader(), refused.term())) {
      reads.pause();
      startTick();
    }
    return this;
  }

  /**
   * Turns to the leader that a member names which does not lead itself: it may know of a change
   * before our own member does.
   *
   * @return false if this is no news
   */
  private boolean follow(Optional<String> named, long term) {
    boolean news = term > leaderTerm || (term == leaderTerm && leader.isEmpty());
    if (named.isPresent() && news) {
      turnTo(named, term);
      return true;
    }
    return false;
  }

  private void turnTo(Optional<String> another, long term) {
    leader = another;
    leaderTerm = term;
    memberServes = true;
    writes.leaderChanged();
    reads.leaderChanged();
    if (leader.isPresent()) {
      writes.startOver();
      reads.startOver();
      scheduleFlush();
    }
  }

  private Behavior<ClientCommand> onNotServing(ClientMessage.NotServing notServing) {
    setup.bounds().onNotServing(notServing.why());
    memberServes &= !notServing.member().equals(setup.node());
    return this;
  }

  private Behavior<ClientCommand> onQueryFailed(QueryFailed failed) {
    reads.onFailed(failed);
    scheduleFlush();
    return this;
  }

  private Behavior<ClientCommand> onRoleChanged(MemberProtocol.RoleChanged changed) {
    ofMember = Optional.of(changed);
    if (followsMember) {
      hear(changed.leader(), changed.term());
    }
    return this;
  }

  private Behavior<ClientCommand> onFollow(Follow told) {
    followsMember = false;
    // The client may have heard of a later term than its caller, and would take this for old news.
    hear(told.leader(), told.leader().isPresent() ? told.term() : Long.MAX_VALUE);
    return this;
  }

  private Behavior<ClientCommand> onFollowMember() {
    followsMember = true;
    ofMember.ifPresent(last -> hear(last.leader(), last.term()));
    return this;
  }

  private void hear(Optional<String> named, long term) {
    boolean another = !named.equals(leader) || term != leaderTerm;
    // Of an earlier term: our member has yet to hear of the change, or its term went back as it
    // failed before that was on disk. Then nobody leads there, so the leader of before may be
    // asked.
    boolean useful = leader.isEmpty() && named.isPresent();
    if (another && (term >= leaderTerm || useful)) {
      turnTo(named, term);
    }
  }

  private Behavior<ClientCommand> onTick() {
    ticking = false;
    boolean writesGoOn = writes.onTick();
    boolean readsGoOn = reads.onTick();
    if (writesGoOn || readsGoOn) {
      scheduleFlush();
    }
    if (writes.isIdle() && reads.isIdle()) {
      parts.clear();
    } else {
      parts.keepOnly(this::isAwaited);
      startTick();
    }
    return this;
  }

  private Behavior<ClientCommand> onKeepAlive() {
    writes.keepAlive();
    scheduleFlush();
    return this;
  }
}
