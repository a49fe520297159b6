package dev.troupe.raft.client;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Goes the whole way of a write without reaching the state machine: it asks to resume a session
 * that no client opens. The leader can answer that only from a committed and applied entry.
 */
public final class ServiceProbe extends Call {

  private final CompletableFuture<Optional<CallFailure>> failure = new CompletableFuture<>();
  private final long timeoutNanos;

  public ServiceProbe(Duration timeout) {
    super(Kind.OPEN_SESSION, sessionName("client/probe", true));
    // The client compares deadlines by their difference, which must not overflow.
    this.timeoutNanos = Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 2);
  }

  /** Empty if the group has answered. */
  public CompletionStage<Optional<CallFailure>> failure() {
    return failure;
  }

  @Override
  public long timeLeft(long usual) {
    return timeoutNanos;
  }

  @Override
  protected void onReply(byte[] reply) {
    failure.complete(Optional.empty());
  }

  @Override
  protected void onFailure(CallFailure why) {
    failure.complete(why == CallFailure.NO_SUCH_SESSION ? Optional.empty() : Optional.of(why));
  }
}
