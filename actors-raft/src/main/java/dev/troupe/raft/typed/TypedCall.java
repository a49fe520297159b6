package dev.troupe.raft.typed;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.pattern.StatusReply;

/**
 * Carries one typed request, and leaves the decoding of its reply to another thread than Raft's.
 */
abstract class TypedCall<R> extends Call {
  private final Requests requests;

  TypedCall(Requests requests, Kind kind, byte[] request) {
    super(kind, request);
    this.requests = requests;
  }

  /** Must not block, and so must not call the supplier. */
  abstract void ended(Supplier<StatusReply<R>> result);

  /** True if the request is sent again, in the hope for a member with another version. */
  boolean triesAgain() {
    return false;
  }

  @Override
  protected final void onReply(byte[] reply) {
    if (!Requests.wasUnread(reply) || !triesAgain()) {
      ended(() -> decode(reply));
    }
  }

  @Override
  protected final void onFailure(CallFailure failure) {
    Optional<String> refusal = lastRefusalOfMember();
    ended(() -> StatusReply.error(requests.failure(payload(), failure, refusal)));
  }

  @SuppressWarnings("unchecked") // RaftBehavior ties each handler's reply to its request's type
  private StatusReply<R> decode(byte[] reply) {
    try {
      return StatusReply.success((R) requests.decode(reply));
    } catch (RaftRequestException e) {
      return StatusReply.error(e);
    }
  }
}
