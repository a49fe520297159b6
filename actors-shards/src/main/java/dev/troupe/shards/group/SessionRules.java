package dev.troupe.shards.group;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.SessionOpened;
import dev.troupe.shards.protocol.Operation.InSession;
import dev.troupe.shards.protocol.Operation.Result;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;

/** Executes a numbered command once (Raft, §8), by a row that commits together with its keys. */
public final class SessionRules {
  /** A session's row travels in each of its transactions. */
  static final int KEPT_BYTES = 256 << 10;

  private static final int REPLY_OVERHEAD = 16;

  public record Kept(long sequence, byte[] reply) implements KryoMessage {}

  /** The replies up to {@code forgotten} are no longer kept. */
  public record Session(long id, long last, long forgotten, List<Kept> replies)
      implements KryoMessage {}

  /** The session afterwards is null if it is not to be written. */
  record Step(Result result, Session session) {}

  private SessionRules() {}

  /** {@code known} is null if there is no session of the name. */
  static Step open(Session known, InSession ask) {
    if (known == null && ask.id() == Call.NO_SESSION) {
      return new Step(Result.of(CallFailure.NO_SUCH_SESSION), null);
    }
    Session session = known == null ? new Session(ask.id(), 0, 0, List.of()) : known;
    return new Step(
        Result.of(new SessionOpened(session.id(), known != null, session.last()).toBytes()),
        session);
  }

  static Step execute(Session known, InSession ask, Supplier<byte[]> command) {
    if (known == null || known.id() != ask.id()) {
      return new Step(Result.of(CallFailure.SESSION_EXPIRED), null);
    }
    if (ask.sequence() > known.last()) {
      byte[] reply = command.get();
      return new Step(Result.of(reply), with(known, ask, reply));
    }
    for (Kept kept : known.replies()) {
      if (kept.sequence() == ask.sequence()) {
        return new Step(Result.of(kept.reply()), known);
      }
    }
    boolean forgotten = ask.sequence() <= known.forgotten();
    return new Step(
        Result.of(forgotten ? CallFailure.REPLY_FORGOTTEN : CallFailure.OVERTAKEN), known);
  }

  private static Session with(Session known, InSession ask, byte[] reply) {
    ArrayDeque<Kept> replies = new ArrayDeque<>(known.replies());
    replies.add(new Kept(ask.sequence(), reply));
    long forgotten = Math.max(known.forgotten(), Math.min(ask.acknowledged(), ask.sequence()));
    long bytes = replies.stream().mapToLong(SessionRules::cost).sum();
    while (!replies.isEmpty()
        && (replies.element().sequence() <= forgotten || bytes > KEPT_BYTES)) {
      Kept oldest = replies.remove();
      bytes -= cost(oldest);
      forgotten = Math.max(forgotten, oldest.sequence());
    }
    return new Session(known.id(), ask.sequence(), forgotten, List.copyOf(replies));
  }

  private static int cost(Kept kept) {
    return REPLY_OVERHEAD + kept.reply().length;
  }
}
