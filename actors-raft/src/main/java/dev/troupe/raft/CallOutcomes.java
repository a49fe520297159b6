package dev.troupe.raft;

import org.apache.pekko.annotation.InternalApi;

/** Ends calls, for a {@link GroupClient} that stands before others. */
@InternalApi
public final class CallOutcomes {
  private CallOutcomes() {}

  public static void reply(Call call, byte[] reply) {
    call.onReply(reply);
  }

  public static void fail(Call call, CallFailure failure) {
    call.onFailure(failure);
  }

  /** To be run soon after either; may be null. */
  public static Runnable afterwards(Call call) {
    return call.afterwards();
  }
}
