package dev.troupe.raft.redis;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.migration.Revision;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps commands from a store that still loads its data, where they would time out. The store's
 * first answer opens the gate for good, so a node that loads beside a leader that serves forwards
 * as usual.
 */
final class LoadingGate {

  enum State {
    OPEN,
    /** Commands wait here, since one that has gone to the group can no longer be refused. */
    UNDECIDED,
    LOADING
  }

  /** A member learns what it must load only from a leader, which may yet have to be elected. */
  private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A short load only delays commands. */
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final GroupClient store;
  private final Supplier<Optional<String>> progress;
  private final LongSupplier clock;
  private final long electedBy;
  private volatile boolean answered;
  private volatile boolean asking;
  private volatile boolean failedOnce;
  private volatile boolean removed;
  private Long firstAsked;

  /**
   * @param progress how far the store has come, while it loads
   */
  LoadingGate(GroupClient store, Supplier<Optional<String>> progress, LongSupplier clock) {
    this.store = store;
    this.progress = progress;
    this.clock = clock;
    this.electedBy = clock.getAsLong() + ELECTION_NANOS;
  }

  static LoadingGate open() {
    LoadingGate gate = new LoadingGate(null, Optional::empty, System::nanoTime);
    gate.answered = true;
    return gate;
  }

  State state() {
    return answered ? State.OPEN : beforeFirstAnswer();
  }

  boolean isLoading() {
    return state() == State.LOADING;
  }

  /** Begins as Redis' does, which client libraries wait on. */
  String error() {
    return "LOADING Redis is loading the dataset in memory"
        + progress.get().map(how -> ": " + how).orElse("");
  }

  private synchronized State beforeFirstAnswer() {
    long now = clock.getAsLong();
    if (!asking) {
      asking = true;
      removed = false;
      firstAsked = firstAsked == null ? Long.valueOf(now) : firstAsked;
      store.submit(new Probe());
    }
    if (answered || removed) {
      return State.OPEN;
    } else if (progress.get().isEmpty()) {
      return !failedOnce && now - electedBy < 0 ? State.UNDECIDED : State.OPEN;
    }
    return now - firstAsked < TIMEOUT_NANOS ? State.UNDECIDED : State.LOADING;
  }

  /** All groups of the store must answer it. */
  private final class Probe extends Call {
    Probe() {
      super(Kind.READ, Revision.HIDES_DUE_KEYS.mark(KvCommand.encode(KvOp.DBSIZE)));
    }

    @Override
    protected void onReply(byte[] reply) {
      answered = true;
    }

    @Override
    protected void onFailure(CallFailure why) {
      failedOnce = true;
      removed = why == CallFailure.REMOVED;
      asking = false;
    }
  }
}
