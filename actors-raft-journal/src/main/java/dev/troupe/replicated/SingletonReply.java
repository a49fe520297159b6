package dev.troupe.replicated;

/** How a message to a singleton has ended. */
public sealed interface SingletonReply<R> {

  /** The run with this token has got the message, and this is the answer. */
  record Answered<R>(R value, long token) implements SingletonReply<R> {}

  /**
   * No run took the message in time, or too many messages wait. It has had no effect, and will have
   * none.
   */
  record NobodyActive<R>() implements SingletonReply<R> {}

  /** The message was sent and not answered. It may have its effect once, or never. */
  record OutcomeUnknown<R>() implements SingletonReply<R> {}
}
