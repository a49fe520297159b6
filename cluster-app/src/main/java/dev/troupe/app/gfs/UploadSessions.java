package dev.troupe.app.gfs;

import dev.troupe.app.calls.Gateway;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.Refusal;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apache.pekko.util.ByteString;

/** Holds the writes that commands send to this node piece by piece. Safe for all threads. */
final class UploadSessions {

  /** A command sends an empty piece well within this time. */
  static final Duration IDLE = Duration.ofSeconds(90);

  /** Each holds about four pieces. One user gets 16. */
  private static final int MAX = 24;

  /** So that its command learns why a write has failed between two pieces. */
  private static final Duration KEEP_FAILURE = Duration.ofSeconds(30);

  /** Of one user. */
  private static final int MAX_FAILED = 256;

  private record Session(
      String user,
      SourceQueueWithComplete<ByteString> pieces,
      CompletableFuture<FileStatus> file) {}

  private final ActorSystem<?> system;
  private final Shares turns = new Shares(MAX, "uploads that a node takes at once");
  private final SecureRandom random = new SecureRandom();
  private final Map<Long, Session> sessions = new ConcurrentHashMap<>();

  UploadSessions(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns the session's number. */
  CompletionStage<Long> begin(Login user, Sink<ByteString, CompletionStage<FileStatus>> file) {
    if (sessions.values().stream().filter(it -> it.user().equals(user.id())).count() > MAX_FAILED) {
      throw new Gateway.Busy("too many uploads of " + user.name() + " have just failed");
    }
    Shares.Holding turn = turns.open();
    Optional<String> refusal = turn.hold(Optional.of(user), 1);
    if (refusal.isPresent()) {
      throw new Gateway.Busy(refusal.get());
    }
    var running =
        Source.<ByteString>queue(1, OverflowStrategy.backpressure())
            .idleTimeout(IDLE)
            .filter(ByteString::nonEmpty)
            .toMat(file, Keep.both())
            .run(system);
    long number = random.nextLong();
    Session session =
        new Session(user.id(), running.first(), running.second().toCompletableFuture());
    sessions.put(number, session);
    var unused =
        session.file().whenComplete((status, failure) -> release(number, turn, failure != null));
    return session.file().isCompletedExceptionally()
        ? session.file().thenApply(never -> number)
        : CompletableFuture.completedFuture(number);
  }

  private void release(long number, Shares.Holding turn, boolean failed) {
    turn.close();
    if (failed) {
      system
          .scheduler()
          .scheduleOnce(KEEP_FAILURE, () -> sessions.remove(number), system.executionContext());
    } else {
      sessions.remove(number);
    }
  }

  CompletionStage<Done> add(Login user, long number, ByteString piece) {
    Session session = find(user, number);
    if (piece.size() > GfsLimits.PIECE) {
      throw new IllegalArgumentException("a piece has at most " + GfsLimits.PIECE + " bytes");
    }
    return session
        .pieces()
        .offer(piece)
        .handle((result, failure) -> failure == null && result.isEnqueued())
        .thenCompose(
            taken -> taken ? CompletableFuture.completedFuture(Done.done()) : failure(session));
  }

  /** A file that lacks a piece must never appear. */
  private static CompletionStage<Done> failure(Session session) {
    session.pieces().fail(new IllegalStateException("a piece of the upload was not taken"));
    return session.file().thenApply(never -> Done.done());
  }

  CompletionStage<FileStatus> end(Login user, long number) {
    Session session = find(user, number);
    session.pieces().complete();
    return session.file().copy();
  }

  /** Gives the file up at once, so that it no longer counts for its folder's quota. */
  CompletionStage<Done> abort(Login user, long number) {
    Session session = find(user, number);
    session.pieces().fail(new IllegalStateException("the upload was interrupted"));
    return session.file().handle((status, failure) -> Done.done());
  }

  private Session find(Login user, long number) {
    Session session = sessions.get(number);
    if (session == null || !session.user().equals(user.id())) {
      throw new GfsException(
          Refusal.STALE, "the upload", "its node has restarted, or has waited too long for it");
    }
    return session;
  }
}
