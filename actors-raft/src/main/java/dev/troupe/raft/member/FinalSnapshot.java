package dev.troupe.raft.member;

import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Takes the snapshot at a member's orderly stop, so that the next version of its {@code
 * SpeculativeMachine} has no command to run again.
 */
public final class FinalSnapshot {

  /** Asks for it. The member repeats this to itself until the snapshot is on disk or has failed. */
  public record Take(Runnable onDone) implements MemberProtocol.Command {}

  private static final Duration CHECK_AGAIN = Duration.ofMillis(10);

  /** Heartbeats for which a follower stays, so that its leader can commit what is under way. */
  private static final int NOTICE = 3;

  private final Member me;
  private OptionalLong noticeEnds = OptionalLong.empty();
  private long nextReminder;
  private boolean asked;
  private boolean requested;

  FinalSnapshot(Member me) {
    this.me = me;
  }

  /** In the last phase that has actors, because the application may ask until then. */
  public static void atShutdown(
      ActorSystem<?> system, Supplier<Stream<ActorRef<MemberProtocol.Command>>> members) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "troupe-raft-snapshots",
            () ->
                CompletableFuture.allOf(
                        members.get().map(FinalSnapshot::ask).toArray(CompletableFuture<?>[]::new))
                    .thenApply(all -> Done.done()));
  }

  private static CompletableFuture<Done> ask(ActorRef<MemberProtocol.Command> member) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    member.tell(new Take(() -> done.complete(Done.done())));
    return done;
  }

  /** A member that is about to stop takes no more commands. */
  public boolean isAsked() {
    return asked;
  }

  /** Tells the leader of the stop; false once that is long enough ago. */
  public boolean givesNotice(Optional<String> leader) {
    if (noticeEnds.isEmpty()) {
      noticeEnds = OptionalLong.of(me.now() + NOTICE * heartbeat());
      nextReminder = me.now();
    }
    leader.ifPresent(this::remind);
    return me.now() - noticeEnds.getAsLong() < 0;
  }

  public void remind(String leader) {
    if (noticeEnds.isPresent() && me.now() - nextReminder >= 0) {
      nextReminder = me.now() + heartbeat();
      me.send(leader, new RaftMessage.Leaving(me.self(), me.state().term()));
    }
  }

  private long heartbeat() {
    return me.settings().heartbeatInterval().toNanos();
  }

  /**
   * Goes one step towards the snapshot.
   *
   * @param handsOver begins or goes on with a handover of the lead, and says whether one is under
   *     way
   */
  public void step(Take take, BooleanSupplier handsOver, Supplier<Compaction.Transfer> transfer) {
    asked = true;
    if (!requested && !handsOver.getAsBoolean()) {
      requested = true;
      me.compaction().request(me.commitIndex(), Compaction.Transfer.NONE);
    }
    if (requested && (!me.compaction().isPossible() || !me.compaction().isRequested())) {
      me.whenDurable(take.onDone());
      return;
    }
    me.compaction().startIfDue(requested ? Compaction.Transfer.NONE : transfer.get());
    me.timers().startSingleTimer(take, take, CHECK_AGAIN);
  }
}
