package dev.troupe.raft;

import org.apache.pekko.annotation.InternalApi;

/** Ends calls, for a {@link GroupClient} that stands before others. */
@InternalApi
public final class CallOutcomes {
  /** The index of a read whose answer tells none. */
  public static final long NO_INDEX = 0;

  /** The index of a read that was taken out of its order; lower than any other. */
  public static final long DIVERTED = -1;

  private CallOutcomes() {}

  /**
   * The index of the last entry that the reply to a read has seen. Reads overtake each other, and
   * this shows it, also over a change of leader.
   */
  public static long readIndex(Call call) {
    return call.readIndex;
  }

  /** To be called before {@link #reply}. */
  public static void setReadIndex(Call call, long index) {
    call.readIndex = index;
  }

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
