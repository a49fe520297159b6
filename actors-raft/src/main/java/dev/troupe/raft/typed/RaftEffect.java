package dev.troupe.raft.typed;

import java.util.Objects;

/** The result of a command handler: the next state and the reply. */
public final class RaftEffect<S, R> {
  private final S state;
  private final R reply;

  private RaftEffect(S state, R reply) {
    this.state = Objects.requireNonNull(state, "the next state is null");
    this.reply = reply;
  }

  /** Goes on with this state, which may be the old one. The reply may be null. */
  public static <S, R> RaftEffect<S, R> of(S state, R reply) {
    return new RaftEffect<>(state, reply);
  }

  /** The state after the command. */
  public S state() {
    return state;
  }

  /** The reply to the caller. */
  public R reply() {
    return reply;
  }
}
