package dev.troupe.aurora.session;

import dev.troupe.aurora.SqlException;
import java.util.function.Consumer;

/** A call on its way through a {@link Session}. */
final class Job implements Session.Command {
  final Call call;
  private Consumer<Outcome> replyTo;

  /** Set by other threads, because a running statement keeps its actor from reading mail. */
  volatile boolean cancelled;

  /** Null unless its result is larger than one answer. */
  Spool spool;

  Job(Call call, Consumer<Outcome> replyTo) {
    this.call = call;
    this.replyTo = replyTo;
  }

  /** Only the first outcome counts, because a query that streams answers before its end. */
  void reply(Outcome outcome) {
    Consumer<Outcome> once = replyTo;
    replyTo = later -> {};
    once.accept(outcome);
  }

  Outcome.Failure failure(SqlException why) {
    return new Outcome.Failure(call.context(), why);
  }

  /** Whether BEGIN or SAVEPOINT came before. */
  boolean isInTransaction() {
    return call.context().phase() != Context.Phase.NONE;
  }
}
