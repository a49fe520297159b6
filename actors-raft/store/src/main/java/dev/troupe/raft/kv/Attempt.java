package dev.troupe.raft.kv;

import dev.troupe.raft.kv.events.Feed;
import dev.troupe.raft.kv.keyspace.Store;
import dev.troupe.raft.kv.keyspace.UndoLog;
import dev.troupe.raft.kv.syntax.Refusals;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * One run of a script or transaction. Redis lacks the store's limits, so no client expects to be
 * stopped half-way: the first {@linkplain Refusals refusal} ends the run, and all its changes are
 * undone. The limits count and do not time, because all members must decide alike.
 */
@InternalApi
public final class Attempt {
  /** Passes through a script's {@code pcall}. */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final byte[] reply;

    Refused(byte[] reply) {
      super(null, null, false, false);
      this.reply = reply;
    }
  }

  /** In bytes copied, or what takes about as long: some seconds. */
  private static final long MAX_WORK = 4L << 30;

  private static final int WORK_PER_COMMAND = 1024;
  private static final int LARGE_REPLY = 1 << 20;
  private static final long MIN_MEMORY = 128L << 20;
  private static final long MAX_MEMORY = 1L << 30;

  private final Store store;
  private final UndoLog log;
  private final long memory;
  private final long eventBytesBefore;
  private long bytesBefore;
  private long work;
  private boolean settled;

  private Attempt(Store store, long memory) {
    this.store = store;
    this.log = new UndoLog(store, true);
    this.memory = Math.min(MAX_MEMORY, Math.max(MIN_MEMORY, memory));
    this.bytesBefore = store.bytes();
    this.eventBytesBefore = store.feed().bytes();
  }

  /**
   * Returns the reply of the body, or undoes its changes if it is refused.
   *
   * @param memory the bytes that the proposing node can spare
   * @param what names the run in an error
   */
  public static byte[] run(Store store, long memory, String what, Function<Attempt, byte[]> body) {
    Attempt attempt = new Attempt(store, memory);
    store.logTo(attempt.log);
    try {
      return body.apply(attempt);
    } catch (Refused refused) {
      store.logTo(null);
      attempt.log.undo();
      return Refusals.undone(refused.reply, what);
    } finally {
      store.logTo(null);
    }
  }

  /** Returns the reply, unless it is a refusal. */
  public byte[] accept(byte[] reply) {
    if (!settled && Refusals.isRefusal(reply)) {
      throw new Refused(reply);
    }
    return reply;
  }

  /** The bytes that a script's values may take. */
  public long memory() {
    return memory;
  }

  /** A script holds such a reply, its source in the store, and perhaps a new copy there. */
  public long largestReply() {
    return memory / 4 * 3;
  }

  /**
   * Whether a script outside a transaction may return so many bytes. Laravel's returns all the jobs
   * that it has moved, so the undo log makes space for a large reply.
   */
  public boolean endsWithReplyOf(long bytes) {
    settled = bytes > LARGE_REPLY && bytes <= largestReply();
    if (settled) {
      log.forget();
    }
    return bytes <= largestReply();
  }

  /** Executes one command that is no script. */
  public byte[] execute(KvReader command, long time) {
    boolean reads = command.op().isQuery();
    if (!reads) {
      checkGrowth();
    }
    charge(WORK_PER_COMMAND + command.size() + CommandCost.inAdvance(store, command));
    long before = store.bytes();
    byte[] reply =
        switch (command.op()) {
          case KEYS -> scan(command).all();
          case SCAN -> scan(command).page();
          case RANDOMKEY -> scan(command).any();
          default ->
              reads
                  ? new Queries(store, command, time).answer()
                  : new Commands(store, command, time).apply();
        };
    charge(reply.length + Math.max(0, store.bytes() - before));
    return accept(reply);
  }

  private Scan scan(KvReader command) {
    return new Scan(store::table, command, store.hiddenUntil()).charging(this::charge);
  }

  public void charge(long more) {
    work += more;
    if (work > MAX_WORK) {
      throw tooLarge("the commands would hold up the store for too long");
    }
  }

  /** Rows that a {@link KvScratch} has fetched are no growth. */
  public void loaded(long bytes) {
    bytesBefore += bytes;
  }

  private void checkGrowth() {
    long events = store.feed().bytes() - eventBytesBefore;
    if (events > Feed.MAX_OF_ENTRY) {
      throw tooLarge("the commands may publish at most " + Feed.MAX_OF_ENTRY + " bytes");
    }
    if (store.bytes() - bytesBefore + log.bytes() > memory / 2) {
      throw tooLarge(
          "the commands may add at most " + memory / 2 + " bytes, a share of troupe.kv.max-bytes");
    }
  }

  private static Refused tooLarge(String why) {
    return new Refused(Resp.error("TOOLARGE " + why));
  }
}
